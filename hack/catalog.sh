#!/usr/bin/env bash
# Creates a file-based catalog: hack/catalog.sh DIR BUNDLE... Variables:
#   OPM OPM_VERSION    path to opm, and the tag of the opm image that serves the catalog
#   CHANNEL            channel of the bundles
#   PREVIOUS_VERSION   version that the first bundle replaces, if any
#   PUSHED_BUNDLE      image to which the only BUNDLE, a directory, was pushed, if any
# A BUNDLE is a directory or an image. List the bundles in ascending order: each bundle replaces the previous one, and users can upgrade to
# each bundle directly from any older version. Writes the catalog to DIR and the Dockerfile for the catalog image to DIR.Dockerfile. If
# an error occurs, existing files are not changed.
set -euo pipefail
cd "$(dirname "$0")/.."
out=${1%/}
shift
if [ -e "$out" ] && [ ! -e "$out/candor/index.yaml" ]; then
  echo "$out exists but does not contain a catalog. Remove it, or set CATALOG to another directory" >&2
  exit 1
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
dir_name=$(basename "$out")
mkdir -p "$work/$dir_name/candor"
index=$work/$dir_name/candor/index.yaml

"$OPM" init candor --default-channel="$CHANNEL" --description=README.md --icon=docs/icon.svg -o yaml > "$index"
entries=
previous=${PREVIOUS_VERSION:+candor.v$PREVIOUS_VERSION}
for bundle in "$@"; do
  level=bundle-object-to-csv-metadata plain_http=
  if [ -d "$bundle" ] && [ -z "${PUSHED_BUNDLE:-}" ]; then
    level=none # keeps the complete manifests in the catalog so that no image is pulled
    echo "$bundle is a directory, so OLM v1 cannot install it from this catalog. For OLM v1, set BUNDLES to bundle images" >&2
  fi
  case $bundle in localhost:* | 127.0.0.1:*) plain_http=--use-http ;; esac
  "$OPM" render "$bundle" $plain_http ${PUSHED_BUNDLE:+--alpha-image-ref-template "$PUSHED_BUNDLE"} \
    --migrate-level "$level" -o yaml > "$work/bundle.yaml"
  name=$(awk '/^name: candor\.v/ { print $2 }' "$work/bundle.yaml")
  [ -n "$name" ] || { echo "$bundle does not contain a Candor bundle. Check BUNDLES" >&2; exit 1; }
  cat "$work/bundle.yaml" >> "$index"
  entries+="- name: $name"$'\n'"  skipRange: '>=0.0.0 <${name#candor.v}'"$'\n'
  [ -z "$previous" ] || entries+="  replaces: $previous"$'\n'
  previous=$name
done
printf -- '---\nschema: olm.channel\npackage: candor\nname: %s\nentries:\n%s' "$CHANNEL" "$entries" >> "$index"
"$OPM" validate "$work/$dir_name"
serve=quay.io/operator-framework/opm:$OPM_VERSION
(cd "$work" && "$OPM" generate dockerfile "$dir_name" --builder-image "$serve" --base-image "$serve")

rm -rf "$out"
mkdir -p "$(dirname "$out")"
mv "$work/$dir_name" "$out"
mv "$work/$dir_name.Dockerfile" "$out.Dockerfile"
