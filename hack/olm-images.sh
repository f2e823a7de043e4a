#!/usr/bin/env bash
# Builds the three images with which OLM installs Candor, and pushes them to REGISTRY: the manager, the bundle and the catalog. Writes the
# files that a user applies to DIR: hack/olm-images.sh DIR. CATALOG_BASE_IMAGE is an image with /bin/opm that serves the catalog, and
# defaults to the image of OPM_VERSION. hack/images.sh, hack/bundle.sh and hack/catalog.sh describe the other variables.
set -euo pipefail
shopt -s inherit_errexit
cd "$(dirname "$0")/.."
. hack/images.sh

out=$1
push_tag=v$VERSION
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# No release has the files of this build, so the manager's messages and the bundle's description refer to the local files.
for platform in $PLATFORMS; do
  build_manager "$platform" GITHUB_REPOSITORY=
done
manager=$(push_manager)

IMG=$manager RELEASE_FILES=$out hack/bundle.sh "$work/bundle" >&2
bundle=$(push_bundle "$work/bundle")

# A directory is rendered instead of the pushed image, because opm pulls no image without a signature policy.
PUSHED_BUNDLE=$bundle hack/catalog.sh "$work/catalog" "$work/bundle" >&2
for platform in $PLATFORMS; do
  mkdir -p "$work/candor-catalog/$platform"
  cp -r "$work/catalog" "$work/candor-catalog/$platform/configs"
done
read_labels "$work/catalog.Dockerfile"
catalog=$(push_image candor-catalog "${CATALOG_BASE_IMAGE:-quay.io/operator-framework/opm:$OPM_VERSION}" \
  --entrypoint /bin/opm --cmd serve,/configs "${labels[@]}")

IMG=$manager hack/release-files.sh "$out"
sed -e "s|CATALOG_IMAGE|$catalog|" -e "s|channel: .*|channel: $CHANNEL|" config/release/olm.yaml > "$out/olm.yaml"

printf '\nPushed these images:\n  %s\n  %s\n  %s\nWrote the files to apply to %s.\n' "$manager" "$bundle" "$catalog" "$out"
