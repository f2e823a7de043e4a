# Findings and ImageUpdates are Candor's record. RBAC cannot allow labels and annotations without also allowing the spec, so without this
# policy, users with the edit role could move their deadlines.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: records-policy
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [candor.dev]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources: [findings, imageupdates]
  variables:
  - name: record
    expression: "request.operation == 'DELETE' ? oldObject : object"
  - name: access
    expression: >-
      authorizer.group('candor.dev').resource(request.resource.resource).namespace(request.namespace).name(variables.record.metadata.name)
  - name: canWriteStatus
    expression: >-
      variables.access.subresource('status').check('update').allowed() || variables.access.subresource('status').check('patch').allowed()
  # The manager never removes these fields, but it does remove the other fields of spec.tracking.
  - name: dropsFields
    expression: >-
      request.operation == 'UPDATE' && request.resource.resource == 'findings' && (
      has(oldObject.spec.history) && !has(object.spec.history) ||
      (oldObject.spec.?tracking.?inheritedFrom.hasValue() || oldObject.spec.?tracking.?renamedIDs.hasValue()) && !has(object.spec.tracking))
  validations:
  # An owner reference would let the garbage collector delete the resource.
  - expression: >-
      request.operation != 'UPDATE' || variables.canWriteStatus || (object.spec == oldObject.spec &&
      object.metadata.?finalizers.orValue([]) == oldObject.metadata.?finalizers.orValue([]) &&
      object.metadata.?ownerReferences.orValue([]) == oldObject.metadata.?ownerReferences.orValue([]))
    reason: Forbidden
    message: >-
      only users who can write the status can change the spec, the finalizers or the owner references; to change labels or annotations,
      send a patch
  # These labels and annotations decide who is notified.
  - expression: >-
      request.operation != 'UPDATE' || variables.canWriteStatus ||
      ['candor.dev/owner', 'candor.dev/severity'].all(key, object.metadata.?labels[?key] == oldObject.metadata.?labels[?key]) &&
      ['candor.dev/owner-change-time', 'candor.dev/previous-owner'].all(key,
      object.metadata.?annotations[?key] == oldObject.metadata.?annotations[?key])
    reason: Forbidden
    message: only users who can write the status can change the owner or the severity; to change the owner, label the workload or the namespace
  - expression: request.operation != 'CREATE' || variables.canWriteStatus
    reason: Forbidden
    message: only users who can write the status can create this resource
  # The manager sends this name in a dry run, and reports in the status of policies if the request is not denied.
  - expression: request.operation != 'CREATE' || object.metadata.name != 'candor-protection-check'
    reason: Forbidden
    message: this name is reserved for Candor's check of the admission policy
  # The namespace controller cannot write the status.
  - expression: request.operation != 'DELETE' || variables.canWriteStatus || has(namespaceObject.metadata.deletionTimestamp)
    reason: Forbidden
    message: only users who can write the status can delete this resource; to accept a risk, create a Suppression
  # An update by a client with older Go types drops the newer fields. The manager lacks the update verb, and only sends patches.
  - expression: "!variables.dropsFields || !variables.access.check('update').allowed()"
    reason: Forbidden
    message: >-
      the request would remove spec.history or spec.tracking; upgrade the client's API types, or send a patch that leaves these fields alone
