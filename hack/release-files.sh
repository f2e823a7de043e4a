#!/usr/bin/env bash
# Writes the resources that an OLM bundle cannot contain, in one file for each purpose: hack/release-files.sh DIR. Variables:
#   VERSION IMG PROXY_IMG   version and image of the manager, and the image of the shared page's proxy
#   KUSTOMIZE               path to the tool
# hack/relocate.sh describes the other variables.
set -euo pipefail
cd "$(dirname "$0")/.."
out=$1
mkdir -p "$out"

# write_file NAME SOURCE PURPOSE [NAMESPACE] builds config/SOURCE, and adds the ConfigMap from which the manager reads the file's version.
# internal/controller/candor/status/release_files.go decides which versions are still current.
write_file() {
  local file=$1.yaml source=$2 purpose=$3 namespace=${4:-}
  {
    "$KUSTOMIZE" build "config/$source" |
      sed -e "s|image: ghcr.io/candor-dev/candor:.*|image: $IMG|" -e "s|image: .*/ose-oauth-proxy.*|image: $PROXY_IMG|"
    cat <<END
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: candor-$purpose-version${namespace:+
  namespace: $namespace}
  labels:
    app.kubernetes.io/name: candor
data:
  $file: "$VERSION"
END
  } | hack/relocate.sh > "$out/$file"
}

write_file admission release/admission admission
write_file monitoring release/monitoring monitoring
write_file openshift openshift monitoring candor-system # an alternative to monitoring.yaml
write_file shared-page release/shared-page shared-page candor-system
cp config/openshift/alertmanager-sender.yaml "$out/alertmanager-sender.yaml"
cp config/trivy-operator/values.yaml "$out/trivy-operator-values.yaml"
cp config/samples/setup.yaml "$out/setup.yaml"
