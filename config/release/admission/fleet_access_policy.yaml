# OLM lets the roles edit and admin write Fleet Management resources, which can reconfigure every collector. This policy also requires a
# permission that OLM does not grant: the same verb on the subresource "stack", which exists only in RBAC. Candor's editor roles have it, and
# so has every role for all resources, such as those of cluster administrators, the garbage collector and the namespace controller.
# A custom verb would not do, because OLM gives the role admin all verbs.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: candor-fleet-access
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [fleetmanagement.grafana.com]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE, DELETE]
      resources: ["*"]
  variables:
  - name: access
    expression: >-
      authorizer.group('fleetmanagement.grafana.com').resource(request.resource.resource).namespace(has(request.namespace) ? request.namespace : '')
  validations:
  # The manager is recognized by its permission to write the status, in whichever namespace it runs.
  - expression: >-
      variables.access.subresource('stack').check(request.operation.lowerAscii()).allowed() ||
      variables.access.subresource('status').check('update').allowed()
    reason: Forbidden
    messageExpression: >-
      'ask an administrator for the ClusterRole candor-' + request.kind.kind.lowerAscii() + '-editor-role, because this resource can affect every collector'
