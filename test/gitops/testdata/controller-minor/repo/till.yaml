apiVersion: apps/v1
kind: Deployment
metadata: {name: till}
spec:
  template:
    spec:
      containers:
      - name: main
        image: quay.io/acme/till-operator:3.8.0
