apiVersion: argocd-image-updater.argoproj.io/v1alpha1
kind: ImageUpdater
metadata: {name: all}
spec:
  applicationRefs:
  - {namePattern: 't*', images: [{imageName: 'quay.io/acme/till:3.x'}]}
