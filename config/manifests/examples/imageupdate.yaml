apiVersion: candor.dev/v1alpha1
kind: ImageUpdate
metadata:
  name: nginx-3f2a9c1b
spec:
  image: {registry: index.docker.io, repository: library/nginx, tag: 1.27.1}
  policy: default
  containers:
  - {kind: Deployment, name: web, container: nginx, finding: deployment-web-nginx-3f2a9c1b}
