# Checks that the types in api/ follow the Kubernetes API conventions. If this linter were configured in .golangci.yml, it would also
# analyze all dependencies, which takes 15 minutes.
version: "2"

linters:
  default: none
  enable: [kubeapilinter]
  settings:
    custom:
      kubeapilinter:
        type: module
        settings:
          linters:
            enable: [maxlength, statusoptional, statussubresource]
            disable:
            - nonpointerstructs # only applies to the Kubernetes types themselves
            - optionalfields # would require pointers even if an omitted value has the same meaning as the zero value
          lintersConfig:
            conditions: {isFirstField: Ignore, usePatchStrategy: Forbid, useProtobuf: Forbid}
            defaults: {preferredDefaultMarker: "kubebuilder:default"}
            requiredfields: {omitempty: {policy: Ignore}}
