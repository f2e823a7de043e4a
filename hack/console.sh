#!/usr/bin/env bash
# Adds a quick start, YAML samples, the kubectl plugin's download links and the ConfigMaps for the cluster's CAs to a bundle:
# hack/console.sh DIR. Afterwards, only OpenShift can install the bundle. VERSION is the released version, and PLUGIN_PLATFORMS lists the
# plugin's platforms, separated by spaces.
#
# Other clusters lack the console's APIs and inject no CAs, so only the submission to OpenShift's catalog has these resources.
set -euo pipefail
manifests=$1/manifests

for file in "$(dirname "$0")"/../config/manifests/console/*.yaml; do
  sed "s|candor-dev/candor/blob/main/|candor-dev/candor/blob/v$VERSION/|g" "$file" > "$manifests/candor-$(basename "$file")"
done

{
  cat <<END
apiVersion: console.openshift.io/v1
kind: ConsoleCLIDownload
metadata:
  name: kubectl-candor
spec:
  displayName: kubectl-candor - Candor plugin for oc and kubectl
  description: Shows which Findings to fix first. Extract the program to a directory in your PATH, and run \`oc candor top\`.
  links:
END
  for platform in $PLUGIN_PLATFORMS; do
    echo "  - text: Download kubectl-candor for $platform"
    echo "    href: https://github.com/candor-dev/candor/releases/download/v$VERSION/kubectl-candor-${platform/\//-}.tar.gz"
  done
} > "$manifests/candor-cli-download.yaml"
