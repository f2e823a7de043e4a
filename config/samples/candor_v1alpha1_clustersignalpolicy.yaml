apiVersion: candor.dev/v1alpha1
kind: ClusterSignalPolicy
metadata: {name: platform}
spec:
  providers: [trivy, trivy/config, trivy/rbac, coverage]
  clusterResources: true
