#!/usr/bin/env bash
# Creates an OLM bundle: hack/bundle.sh DIR. Variables:
#   VERSION IMG SCORECARD_IMG   version and image of the manager, and the image of the custom scorecard tests
#   PROXY_IMG                   image of the shared page's proxy
#   CHANNELS DEFAULT_CHANNEL    bundle channels
#   PREVIOUS_VERSION            version that the bundle replaces, if any
#   CREATED_AT                  release time; defaults to the time in config/manifests
#   RELEASE_FILES               location of the release files in the description; defaults to the GitHub release of VERSION
#   KUSTOMIZE OPERATOR_SDK      paths to the tools
# Writes the bundle to DIR and the Dockerfile for the bundle image to DIR.Dockerfile. If an error occurs, existing files are not changed.
#
# bundle/ and bundle.Dockerfile are committed so that changes can be reviewed. To change them, edit their sources:
#   api                                the names and descriptions of fields, in comments and +operator-sdk:csv markers
#   config/{crd,rbac,manager,webhook}  the CRDs, permissions, Deployment and webhooks
#   config/crd/kustomization.yaml      the order of the kinds in the console
#   config/manifests/bases             the description, icon and annotations. A test compares the first paragraph with the chart, the
#                                      quick start and docs/README.md.
#   config/manifests/examples          the examples
#   config/manifests/console           the quick start and YAML samples, which hack/console.sh adds
#   config/secrets                     the Role for Secrets
#   config/scorecard                   the scorecard tests
#
# The only install mode is AllNamespaces, because a SignalPolicy can be in any namespace. Scanners are declared in an annotation and in
# config/manifests/properties.yaml, because OLM's own dependencies are mandatory. The capability level is Basic Install, because Operator
# SDK reserves the higher levels for operators that manage a workload. Candor does not set the Upgradeable condition.
set -euo pipefail
cd "$(dirname "$0")/.."
out=${1%/}
if [ -e "$out" ] && [ ! -e "$out/metadata/annotations.yaml" ]; then
  echo "$out exists but does not contain a bundle. Remove it, or set BUNDLE to another directory" >&2
  exit 1
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
csv=bundle/manifests/candor.clusterserviceversion.yaml

# A bundle can be installed from a mirror registry only if it refers to its images by digest.
disconnected=false
case $IMG in *@sha256:*) disconnected=true ;; esac
# A proxy without a digest would take that ability away, although the page is optional.
proxy=$PROXY_IMG
if $disconnected && [[ $proxy != *@sha256:* ]]; then
  echo "PROXY_IMG has no digest, so the bundle omits it, and mirrors will lack the shared page's proxy" >&2
  proxy=
fi
downloads=https://github.com/candor-dev/candor/releases/download
replaces='/^  replaces: /d'
[ -z "${PREVIOUS_VERSION:-}" ] || replaces="s|^  replaces: .*|  replaces: candor.v$PREVIOUS_VERSION|"

# Use a file instead of a pipe: if kustomize failed in a pipe, operator-sdk would create an empty bundle.
"$KUSTOMIZE" build config/manifests > "$work/built.yaml"
sed -e "s|ghcr.io/candor-dev/candor:[^ \"]*|$IMG|" \
  -e "s|ghcr.io/candor-dev/candor-scorecard:[^ \"]*|$SCORECARD_IMG|" \
  -e "s|olm.skipRange: .*|olm.skipRange: '>=0.0.0 <$VERSION'|" \
  -e "s|features.operators.openshift.io/disconnected: .*|features.operators.openshift.io/disconnected: \"$disconnected\"|" \
  -e "s;candor-dev/candor/\(blob\|tree\)/main/;candor-dev/candor/\1/v$VERSION/;g" \
  -e "s;candor-dev/candor/releases/tag/v0.0.0;candor-dev/candor/releases/tag/v$VERSION;g" \
  -e "s;$downloads/v[^/]*/;${RELEASE_FILES:-$downloads/v$VERSION}/;g" \
  -e "$replaces" "$work/built.yaml" > "$work/manifests.yaml"

# operator-sdk reads PROJECT from the working directory and writes bundle.Dockerfile there. It accepts standard input only from a pipe.
cp PROJECT "$work"
cat "$work/manifests.yaml" | (cd "$work" && "$OPERATOR_SDK" generate bundle -q --package candor --version "$VERSION" \
  --channels "$CHANNELS" --default-channel "$DEFAULT_CHANNEL")

# operator-sdk sets createdAt to the current time. It adds an image to relatedImages only if the image is in a RELATED_IMAGE_ variable.
created=${CREATED_AT:+\"$CREATED_AT\"}
created=${created:-$(sed -n 's/^    createdAt: //p' config/manifests/bases/candor.clusterserviceversion.yaml)}
mv "$work/$csv" "$work/generated.yaml"
awk -v created="$created" -v image="$IMG" -v proxy="$proxy" '
  /^    createdAt: / { $0 = "    createdAt: " created }
  /^  version: / { print "  relatedImages:\n  - image: " image "\n    name: manager" }
  /^  version: / && proxy { print "  - image: " proxy "\n    name: shared-page-proxy" }
  { print }' "$work/generated.yaml" > "$work/$csv"
rm "$work/bundle/manifests/candor-webhook-service_v1_service.yaml" # OLM creates this Service
"$KUSTOMIZE" build config/manifests/secrets --output "$work/bundle/manifests"

openshift=v4.17 # ships Kubernetes 1.30, the value of minKubeVersion
printf '\n  # The OpenShift versions that can install the bundle.\n  com.redhat.openshift.versions: %s\n' "$openshift" >> "$work/bundle/metadata/annotations.yaml"
cp config/manifests/properties.yaml "$work/bundle/metadata/properties.yaml"
dir_name=$(basename "$out")
awk -v openshift="$openshift" -v dir_name="$dir_name" '
  /^# Copy files/ { print "LABEL com.redhat.openshift.versions=" openshift "\n" }
  { sub("^COPY bundle/", "COPY " dir_name "/"); print }' "$work/bundle.Dockerfile" > "$work/Dockerfile"

rm -rf "$out"
mkdir -p "$(dirname "$out")"
mv "$work/bundle" "$out"
mv "$work/Dockerfile" "$out.Dockerfile"
