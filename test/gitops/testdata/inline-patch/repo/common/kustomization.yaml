resources: [till.yaml]
