version: 2
updates:
- package-ecosystem: github-actions
  directory: /
  schedule: {interval: monthly}
  groups:
    actions: {patterns: ["*"]}
- package-ecosystem: gomod
  directories: [/, /hack/tools/*, /test/checks, /test/support/scaninput]
  schedule: {interval: monthly}
  groups:
    modules: {patterns: ["*"]}
