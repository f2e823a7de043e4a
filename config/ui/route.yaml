apiVersion: v1
kind: Service
metadata:
  name: candor-ui
  annotations:
    service.beta.openshift.io/serving-cert-secret-name: candor-ui-cert
spec:
  ports:
  - name: https
    port: 443
    targetPort: proxy
  selector:
    app.kubernetes.io/name: candor-ui
---
apiVersion: route.openshift.io/v1
kind: Route
metadata:
  name: candor-ui
  annotations:
    haproxy.router.openshift.io/timeout: 2m
spec:
  host: set-by-kustomization
  to: {kind: Service, name: candor-ui}
  tls: {termination: reencrypt, insecureEdgeTerminationPolicy: Redirect}
---
apiVersion: console.openshift.io/v1
kind: ConsoleLink
metadata:
  name: candor-ui
spec:
  href: set-by-kustomization
  text: Candor
  location: ApplicationMenu
  applicationMenu: {section: Security}
