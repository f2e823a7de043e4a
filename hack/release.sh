#!/usr/bin/env bash
# Publishes a release to REGISTRY: the manager and scorecard images for all PLATFORMS, the OLM bundle and the Helm chart. The manager image
# with the -ubi suffix uses Red Hat's base image, which OpenShift certification requires. Writes install.yaml, the chart, the bundle, the
# kubectl plugin and the release notes to dist/release, and the published images with their digests to dist/release/images.txt. CRANE and
# HELM are the paths to the tools. hack/bundle.sh describes the other variables. Requires GNU tar.
set -euo pipefail
cd "$(dirname "$0")/.."

tag=v$VERSION
if [ "${TAG:-$tag}" != "$tag" ]; then
  echo "the tag $TAG does not match VERSION in the Makefile, which is $VERSION. Update VERSION, or use the tag $tag" >&2
  exit 1
fi
out=dist/release
base=$(sed -n 's/^ARG BASE=//p' Dockerfile)
# ubi-micro is smaller, but it is not used because it has no CA certificates.
ubi=registry.access.redhat.com/ubi9/ubi-minimal:9.7-1778072020@sha256:b9b10f42d7eba7ad4a6d5ef26b7d34fdc892b2ffe59b8d0372ec884008569eb6
rm -rf "$out"
mkdir -p "$out"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# read_labels DOCKERFILE converts the LABEL instructions in DOCKERFILE to "crane mutate" flags and stores them in the labels array.
read_labels() {
  local label
  labels=()
  while read -r label; do
    labels+=(--label "$label")
  done < <(sed -n -e 's/"//g' -e "s/\${VERSION}/$VERSION/" -e 's/^LABEL //p' "$1")
}

# push_image NAME TAG BASE FLAG... pushes an image for all platforms. Each image contains the files in $work/NAME/PLATFORM on top of BASE,
# which can be empty. The flags are passed to "crane mutate".
push_image() {
  local name=$1 tag=$2 base=$3 repository=$REGISTRY/$1 platform image manifests=()
  shift 3
  for platform in $PLATFORMS; do
    tar --create --file "$work/layer.tar" --directory "$work/$name/$platform" --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner .
    image=$("$CRANE" append ${base:+--base "$base"} --platform "$platform" --new_layer "$work/layer.tar" --new_tag "$repository:$tag-${platform#*/}")
    manifests+=(--manifest "$("$CRANE" mutate "$image" --set-platform "$platform" "$@" \
      --label "org.opencontainers.image.source=https://github.com/candor-dev/candor" --label "org.opencontainers.image.licenses=Apache-2.0" \
      --label "org.opencontainers.image.version=$VERSION" \
      --label "org.opencontainers.image.revision=$(git rev-parse HEAD)")")
  done
  "$CRANE" index append "${manifests[@]}" --tag "$repository:$tag" >/dev/null
  image=$repository@$("$CRANE" digest "$repository:$tag")
  echo "$image" | tee -a "$out/images.txt"
}

for platform in $PLATFORMS; do
  mkdir -p "$work"/{candor,candor-scorecard,candor-bundle}/"$platform"
  GOOS=${platform%/*} GOARCH=${platform#*/} make --no-print-directory build scorecard-build VERSION="$VERSION" >&2
  install bin/manager bin/candor-render bin/candor-ui "$work/candor/$platform"
  install -D bin/candor-scorecard "$work/candor-scorecard/$platform/bin/candor-scorecard"
  go run ./hack/licenses "$work/candor/$platform/licenses" ./cmd ./cmd/candor-render ./cmd/candor-ui
  cp -r "$work/candor/$platform/licenses" "$work/candor-scorecard/$platform/licenses"
done
read_labels Dockerfile
manager=$(push_image candor "$tag" "${BASE_IMAGE:-$base}" --entrypoint /manager --user 65532:65532 "${labels[@]}")
[ -z "${GITHUB_OUTPUT:-}" ] || echo "digest=${manager#*@}" >> "$GITHUB_OUTPUT" # for the provenance attestation
push_image candor "$tag-ubi" "${BASE_IMAGE:-$ubi}" --entrypoint /manager --user 65532:65532 "${labels[@]}" >/dev/null
scorecard=$(push_image candor-scorecard "$tag" "" --entrypoint /bin/candor-scorecard --user 65532:65532)

CREATED_AT=$(date --utc +%FT%TZ) IMG=$manager SCORECARD_IMG=$scorecard hack/bundle.sh "$out/bundle" >&2
for platform in $PLATFORMS; do
  cp -r "$out"/bundle/. "$work/candor-bundle/$platform"
done
read_labels "$out/bundle.Dockerfile"
push_image candor-bundle "$tag" "" "${labels[@]}" >/dev/null

make --no-print-directory build-installer IMG="$manager" >&2
mv dist/install.yaml "$out/install.yaml"

"$HELM" package charts/candor --version "$VERSION" --app-version "$tag" --destination "$out" >&2
plain_http=
case $REGISTRY in localhost:* | 127.0.0.1:*) plain_http=--plain-http ;; esac
"$HELM" push "$out/candor-$VERSION.tgz" "oci://$REGISTRY/charts" $plain_http 2>&1 | tee /dev/stderr |
  sed -n "s|^Digest: |$REGISTRY/charts/candor@|p" >> "$out/images.txt"

hack/plugin.sh "$out"

awk -v heading="## $VERSION" '$0 ~ "^## " { found = index($0, heading) == 1; next } found' CHANGELOG.md > "$out/notes.md"
cat "$out/images.txt"
