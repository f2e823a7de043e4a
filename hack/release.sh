#!/usr/bin/env bash
# Publishes a release to REGISTRY: the manager and scorecard images for all PLATFORMS, the OLM bundle and the Helm chart. The images are
# pushed with the tag "unreleased", and get the version's tag only after everything is built and has passed "make scan". Writes the files of
# the GitHub release, the bundle and the release notes to dist/release, and the published images with their digests to
# dist/release/images.txt. HELM and GRYPE are the paths to the tools. hack/images.sh, hack/bundle.sh and hack/relocate.sh describe the
# other variables.
set -euo pipefail
shopt -s inherit_errexit
cd "$(dirname "$0")/.."
. hack/images.sh

tag=v$VERSION
if [ "${TAG:-$tag}" != "$tag" ]; then
  echo "the tag $TAG does not match VERSION in the Makefile, which is $VERSION. Update VERSION, or use the tag $tag" >&2
  exit 1
fi
out=dist/release
push_tag=unreleased
rm -rf "$out"
mkdir -p "$out"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

for platform in $PLATFORMS; do
  build_manager "$platform"
  GOOS=${platform%/*} GOARCH=${platform#*/} make --no-print-directory scorecard-build >&2
  install -D bin/candor-scorecard "$work/candor-scorecard/$platform/bin/candor-scorecard"
  cp -r "$work/candor/$platform/licenses" "$work/candor-scorecard/$platform/licenses"
done
manager=$(push_manager)
[ -z "${GITHUB_OUTPUT:-}" ] || printf 'image=%s\ndigest=%s\n' "${manager%@*}" "${manager#*@}" >> "$GITHUB_OUTPUT" # for the provenance attestation
scorecard=$(push_image candor-scorecard "" --entrypoint /bin/candor-scorecard --user 65532:65532)

created=$(TZ=UTC git log -1 --date=format-local:%FT%TZ --format=%cd) # as in hack/submission.sh
CREATED_AT=$created IMG=$manager SCORECARD_IMG=$scorecard hack/bundle.sh "$out/bundle" >&2
hack/relocate.sh "$out/bundle"
bundle=$(push_bundle "$out/bundle")
printf '%s\n' "$manager" "$scorecard" "$bundle" > "$out/images.txt"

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
