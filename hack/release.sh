#!/usr/bin/env bash
# Publishes a release to REGISTRY: the manager and scorecard images for all PLATFORMS, the OLM bundle and the Helm chart. The images are
# pushed with the tag "unreleased", and get the version's tag only after everything is built and has passed "make scan". Writes the files of
# the GitHub release, the bundle and the release notes to dist/release, and the published images with their digests to
# dist/release/images.txt. CRANE, HELM and GRYPE are the paths to the tools. hack/bundle.sh and hack/relocate.sh describe the other
# variables. Requires GNU tar.
set -euo pipefail
shopt -s inherit_errexit
cd "$(dirname "$0")/.."

tag=v$VERSION
if [ "${TAG:-$tag}" != "$tag" ]; then
  echo "the tag $TAG does not match VERSION in the Makefile, which is $VERSION. Update VERSION, or use the tag $tag" >&2
  exit 1
fi
out=dist/release
base=$(sed -n 's/^ARG BASE=//p' Dockerfile)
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
  done < <(sed -n -e 's/"//g' -e "s/\${VERSION}/$VERSION/" -e 's/^LABEL //p' "$1" | hack/relocate.sh)
}

# push_image NAME BASE FLAG... pushes an image for all platforms, and prints its digest. Each image contains the files in
# $work/NAME/PLATFORM on top of BASE, which can be empty. The flags are passed to "crane mutate".
push_image() {
  local name=$1 base=$2 repository=$REGISTRY/$1 platform image digest manifests=()
  shift 2
  for platform in $PLATFORMS; do
    tar --create --file "$work/layer.tar" --directory "$work/$name/$platform" --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner .
    image=$("$CRANE" append ${base:+--base "$base"} --platform "$platform" --new_layer "$work/layer.tar" --new_tag "$repository:unreleased")
    image=$("$CRANE" mutate "$image" --set-platform "$platform" "$@" \
      --label "org.opencontainers.image.source=https://github.com/$GITHUB_REPOSITORY" --label "org.opencontainers.image.licenses=Apache-2.0" \
      --label "org.opencontainers.image.version=$VERSION" \
      --label "org.opencontainers.image.revision=$(git rev-parse HEAD)")
    manifests+=(--manifest "$image")
  done
  "$CRANE" index append "${manifests[@]}" --tag "$repository:unreleased" >/dev/null
  digest=$("$CRANE" digest "$repository:unreleased")
  echo "$repository@$digest" | tee -a "$out/images.txt"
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
manager=$(push_image candor "${BASE_IMAGE:-$base}" --entrypoint /manager --user 65532:65532 "${labels[@]}")
[ -z "${GITHUB_OUTPUT:-}" ] || printf 'image=%s\ndigest=%s\n' "${manager%@*}" "${manager#*@}" >> "$GITHUB_OUTPUT" # for the provenance attestation
scorecard=$(push_image candor-scorecard "" --entrypoint /bin/candor-scorecard --user 65532:65532)

CREATED_AT=$(date --utc +%FT%TZ) IMG=$manager SCORECARD_IMG=$scorecard hack/bundle.sh "$out/bundle" >&2
hack/relocate.sh "$out/bundle"
for platform in $PLATFORMS; do
  cp -r "$out"/bundle/. "$work/candor-bundle/$platform"
done
read_labels "$out/bundle.Dockerfile"
push_image candor-bundle "" "${labels[@]}" >/dev/null

make --no-print-directory build-installer IMG="$manager" >&2
hack/relocate.sh < dist/install.yaml > "$out/install.yaml"
IMG=$manager hack/release-files.sh "$out"

cp -r charts/candor "$work/chart"
hack/relocate.sh "$work/chart"
"$HELM" package "$work/chart" --version "$VERSION" --app-version "$tag" --destination "$out" >&2

hack/plugin.sh "$out"

awk -v heading="## $VERSION" '$0 ~ "^## " { found = index($0, heading) == 1; next } found' CHANGELOG.md |
  sed -E "s#\]\(([A-Za-z][^:)]*)\)#](https://github.com/$GITHUB_REPOSITORY/blob/$tag/\1)#g" > "$out/notes.md"

if [ -n "${CI:-}" ] || command -v "$GRYPE" >/dev/null; then
  make --no-print-directory scan GRYPE="$GRYPE" >&2
else
  echo "the images were not scanned, because $GRYPE is not installed" >&2
fi

while read -r image; do
  "$CRANE" tag "$image" "$tag"
done < "$out/images.txt"
plain_http=
case $REGISTRY in localhost:* | 127.0.0.1:*) plain_http=--plain-http ;; esac
"$HELM" push "$out/candor-$VERSION.tgz" "oci://$REGISTRY/charts" $plain_http 2>&1 | tee "$work/push.log" >&2
sed -n "s|^Digest: |$REGISTRY/charts/candor@|p" "$work/push.log" >> "$out/images.txt"
cat "$out/images.txt"
