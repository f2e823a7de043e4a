apiVersion: aquasecurity.github.io/v1alpha1
kind: ConfigAuditReport
metadata:
  annotations:
    trivy-operator.aquasecurity.github.io/report-ttl: 24h0m0s
  creationTimestamp: "2026-11-30T00:55:45Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: trivy-operator
    plugin-config-hash: 9f85fb657
    resource-spec-hash: 5bbbb49464
    trivy-operator.resource.kind: ReplicaSet
    trivy-operator.resource.name: coredns-568fdb754f
    trivy-operator.resource.namespace: kube-system
  name: replicaset-coredns-568fdb754f
  namespace: kube-system
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: false
    controller: true
    kind: ReplicaSet
    name: coredns-568fdb754f
report:
  checks:
  - category: Kubernetes Security Check
    checkID: KSV016
    description: When containers have memory requests specified, the scheduler can
      make better decisions about which nodes to place pods on, and how to deal with
      resource contention.
    messages:
    - Container 'coredns' of ReplicaSet 'coredns-568fdb754f' should set 'resources.requests.memory'
    remediation: Set 'containers[].resources.requests.memory'.
    severity: LOW
    success: false
    title: Memory requests not specified
  - category: Kubernetes Security Check
    checkID: KSV004
    description: Security best practices require containers to run with minimal required
      capabilities.
    messages:
    - Container 'coredns' of 'replicaset' 'coredns-568fdb754f' in 'kube-system' namespace
      should set securityContext.capabilities.drop
    remediation: Specify at least one unneeded capability in 'containers[].securityContext.capabilities.drop'
    severity: LOW
    success: false
    title: 'Default capabilities: some containers do not drop any'
  - category: Kubernetes Security Check
    checkID: no-user-pods-in-system-namespace
    description: ensure that user resources are not placed in kube-system namespace
    messages:
    - ReplicaSet 'coredns-568fdb754f' should not be set with 'kube-system' namespace
    remediation: Deploy the user resources into a designated namespace which is not
      kube-system.
    severity: MEDIUM
    success: false
    title: User resources should not be placed in kube-system namespace
  - category: Kubernetes Security Check
    checkID: KSV0125
    description: Ensure that all containers use images only from trusted registry
      domains.
    messages:
    - 'Container coredns in replicaset coredns-568fdb754f (namespace: kube-system)
      uses an image from an untrusted registry.'
    remediation: Use images from trusted registries.
    severity: MEDIUM
    success: false
    title: Restrict container images to trusted registries
  - category: Kubernetes Security Check
    checkID: KSV030
    description: According to pod security standard 'Seccomp', the RuntimeDefault
      seccomp profile must be required, or allow specific additional profiles.
    messages:
    - Either Pod or Container should set 'securityContext.seccompProfile.type' to
      'RuntimeDefault'
    remediation: Set 'spec.securityContext.seccompProfile.type', 'spec.containers[*].securityContext.seccompProfile'
      and 'spec.initContainers[*].securityContext.seccompProfile' to 'RuntimeDefault'
      or undefined.
    severity: LOW
    success: false
    title: Runtime/Default Seccomp profile not set
  - category: Kubernetes Security Check
    checkID: KSV012
    description: Force the running image to run as a non-root user to ensure least
      privileges.
    messages:
    - Container 'coredns' of ReplicaSet 'coredns-568fdb754f' should set 'securityContext.runAsNonRoot'
      to true
    remediation: Set 'containers[].securityContext.runAsNonRoot' to true.
    severity: MEDIUM
    success: false
    title: Runs as root user
  - category: Kubernetes Security Check
    checkID: KSV011
    description: Enforcing CPU limits prevents DoS via resource exhaustion.
    messages:
    - Container 'coredns' of ReplicaSet 'coredns-568fdb754f' should set 'resources.limits.cpu'
    remediation: Set a limit value under 'containers[].resources.limits.cpu'.
    severity: LOW
    success: false
    title: CPU not limited
  - category: Kubernetes Security Check
    checkID: KSV014
    description: An immutable root file system prevents applications from writing
      to their local disk. This can limit intrusions, as attackers will not be able
      to tamper with the file system or write foreign executables to disk.
    messages:
    - Container 'coredns' of ReplicaSet 'coredns-568fdb754f' should set 'securityContext.readOnlyRootFilesystem'
      to true
    remediation: Change 'containers[].securityContext.readOnlyRootFilesystem' to 'true'.
    severity: HIGH
    success: false
    title: Root file system is not read-only
  - category: Kubernetes Security Check
    checkID: KSV020
    description: Force the container to run with user ID > 10000 to avoid conflicts
      with the host’s user table.
    messages:
    - Container 'coredns' of ReplicaSet 'coredns-568fdb754f' should set 'securityContext.runAsUser'
      > 10000
    remediation: Set 'containers[].securityContext.runAsUser' to an integer > 10000.
    severity: LOW
    success: false
    title: Runs with UID <= 10000
  - category: Kubernetes Security Check
    checkID: KSV018
    description: Enforcing memory limits prevents DoS via resource exhaustion.
    messages:
    - Container 'coredns' of ReplicaSet 'coredns-568fdb754f' should set 'resources.limits.memory'
    remediation: Set a limit value under 'containers[].resources.limits.memory'.
    severity: LOW
    success: false
    title: Memory not limited
  - category: Kubernetes Security Check
    checkID: KSV118
    description: Security context controls the allocation of security parameters for
      the pod/container/volume, ensuring the appropriate level of protection. Relying
      on default security context may expose vulnerabilities to potential attacks
      that rely on privileged access.
    messages:
    - container coredns-568fdb754f in kube-system namespace is using the default security
      context
    remediation: To enhance security, it is strongly recommended not to rely on the
      default security context. Instead, it is advisable to explicitly define the
      required security parameters (such as runAsNonRoot, capabilities, readOnlyRootFilesystem,
      etc.) within the security context.
    severity: HIGH
    success: false
    title: Default security context configured
  - category: Kubernetes Security Check
    checkID: KSV118
    description: Security context controls the allocation of security parameters for
      the pod/container/volume, ensuring the appropriate level of protection. Relying
      on default security context may expose vulnerabilities to potential attacks
      that rely on privileged access.
    messages:
    - replicaset coredns-568fdb754f in kube-system namespace is using the default
      security context, which allows root privileges
    remediation: To enhance security, it is strongly recommended not to rely on the
      default security context. Instead, it is advisable to explicitly define the
      required security parameters (such as runAsNonRoot, capabilities, readOnlyRootFilesystem,
      etc.) within the security context.
    severity: HIGH
    success: false
    title: Default security context configured
  - category: Kubernetes Security Check
    checkID: KSV001
    description: A program inside the container can elevate its own privileges and
      run as root, which might give the program control over the container and node.
    messages:
    - Container 'coredns' of ReplicaSet 'coredns-568fdb754f' should set 'securityContext.allowPrivilegeEscalation'
      to false
    remediation: Set 'set containers[].securityContext.allowPrivilegeEscalation' to
      'false'.
    severity: MEDIUM
    success: false
    title: Can elevate its own privileges
  - category: Kubernetes Security Check
    checkID: KSV015
    description: When containers have resource requests specified, the scheduler can
      make better decisions about which nodes to place pods on, and how to deal with
      resource contention.
    messages:
    - Container 'coredns' of ReplicaSet 'coredns-568fdb754f' should set 'resources.requests.cpu'
    remediation: Set 'containers[].resources.requests.cpu'.
    severity: LOW
    success: false
    title: CPU requests not specified
  - category: Kubernetes Security Check
    checkID: KSV104
    description: A program inside the container can bypass Seccomp protection policies.
    messages:
    - container "coredns" of replicaset "coredns-568fdb754f" in "kube-system" namespace
      should specify a seccomp profile
    remediation: Specify seccomp either by annotation or by seccomp profile type having
      allowed values as per pod security standards
    severity: MEDIUM
    success: false
    title: Seccomp policies disabled
  - category: Kubernetes Security Check
    checkID: KSV106
    description: Containers must drop ALL capabilities, and are only permitted to
      add back the NET_BIND_SERVICE capability.
    messages:
    - container should drop all
    remediation: Set 'spec.containers[*].securityContext.capabilities.drop' to 'ALL'
      and only add 'NET_BIND_SERVICE' to 'spec.containers[*].securityContext.capabilities.add'.
    severity: LOW
    success: false
    title: Container capabilities must only include NET_BIND_SERVICE
  - category: Kubernetes Security Check
    checkID: KSV003
    description: The container should drop all default capabilities and add only those
      that are needed for its execution.
    messages:
    - Container 'coredns' of ReplicaSet 'coredns-568fdb754f' should add 'ALL' to 'securityContext.capabilities.drop'
    remediation: Add 'ALL' to containers[].securityContext.capabilities.drop.
    severity: LOW
    success: false
    title: 'Default capabilities: some containers do not drop all'
  - category: Kubernetes Security Check
    checkID: KSV021
    description: Force the container to run with group ID > 10000 to avoid conflicts
      with the host’s user table.
    messages:
    - Container 'coredns' of ReplicaSet 'coredns-568fdb754f' should set 'securityContext.runAsGroup'
      > 10000
    remediation: Set 'containers[].securityContext.runAsGroup' to an integer > 10000.
    severity: LOW
    success: false
    title: Runs with GID <= 10000
  scanner:
    name: Trivy
    vendor: Aqua Security
    version: dev
  summary:
    criticalCount: 0
    highCount: 3
    lowCount: 10
    mediumCount: 5
  updateTimestamp: "2026-11-30T00:55:45Z"
