resources: ['https://git.invalid/base']
