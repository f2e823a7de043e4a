resources: [till.yaml]
images: [{name: till, newTag: 3.8.0}]
