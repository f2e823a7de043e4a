apiVersion: console.openshift.io/v1
kind: ConsoleYAMLSample
metadata:
  name: candor-suppression
spec:
  targetResource: {apiVersion: candor.dev/v1alpha1, kind: Suppression}
  title: Suppress a vulnerability
  description: Records that one vulnerability does not affect the workloads in this project.
  yaml: |
    apiVersion: candor.dev/v1alpha1
    kind: Suppression
    metadata:
      name: not-affected
    spec:
      vulnerabilityIDs: [CVE-2023-38545]
      category: NotAffected
      reason: We never use curl with a SOCKS5 proxy.
