# Installs Candor with Operator Lifecycle Manager. "make olm-images" writes this file to dist/release-files, with your catalog's image.
apiVersion: v1
kind: Namespace
metadata:
  name: candor-system
  labels:
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: operators.coreos.com/v1
kind: OperatorGroup
metadata:
  name: candor
  namespace: candor-system
---
apiVersion: operators.coreos.com/v1alpha1
kind: CatalogSource
metadata:
  name: candor
  namespace: candor-system
spec:
  displayName: Candor
  sourceType: grpc
  image: CATALOG_IMAGE
  grpcPodConfig:
    securityContextConfig: restricted
---
apiVersion: operators.coreos.com/v1alpha1
kind: Subscription
metadata:
  name: candor
  namespace: candor-system
spec:
  name: candor
  channel: candidate
  source: candor
  sourceNamespace: candor-system
