resources: [till.yaml, 'https://files.invalid/till/3.8.0/crds.yaml']
