#!/usr/bin/env bash
# Adds VERSION to a community catalog: hack/submission.sh DIR. DIR is a clone of REPOSITORY, which is k8s-operatorhub/community-operators or
# redhat-openshift-ecosystem/community-operators-prod. The bundle refers to the released images, whose digests CRANE reads from REGISTRY.
# REVIEWERS lists the GitHub users who can merge without a review, and MAINTAINER_EMAIL replaces the bundle's contact address.
# hack/bundle.sh, hack/console.sh and hack/relocate.sh describe the other variables.
set -euo pipefail
cd "$(dirname "$0")/.."

case $REPOSITORY in
k8s-operatorhub/community-operators) is_openshift=false ;;
redhat-openshift-ecosystem/community-operators-prod) is_openshift=true ;;
*) echo "unknown REPOSITORY $REPOSITORY: use k8s-operatorhub/community-operators or redhat-openshift-ecosystem/community-operators-prod" >&2; exit 1 ;;
esac
operator=$1/operators/candor
if [ -z "$REVIEWERS" ] && [ ! -e "$operator/ci.yaml" ]; then
  echo "the first submission needs a reviewer. Set REVIEWERS to your GitHub user name" >&2
  exit 1
fi
mkdir -p "$operator"
# A channel must have one head, so the bundle replaces the catalog's latest earlier version by default.
if [ -z "${PREVIOUS_VERSION:-}" ]; then
  PREVIOUS_VERSION=$({ ls "$operator"; echo "$VERSION"; } | grep -E '^[0-9]+\.' | sed 's/-/~/' | sort -V | sed 's/~/-/' |
    awk -v version="$VERSION" '$0 == version { found = 1 } !found { previous = $0 } END { print previous }')
  export PREVIOUS_VERSION
fi

manager=$REGISTRY/candor@$("$CRANE" digest "$REGISTRY/candor:v$VERSION")
scorecard=$REGISTRY/candor-scorecard@$("$CRANE" digest "$REGISTRY/candor-scorecard:v$VERSION")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
created=$(TZ=UTC git log -1 --date=format-local:%FT%TZ --format=%cd)
CREATED_AT=$created IMG=$manager SCORECARD_IMG=$scorecard hack/bundle.sh "$work/bundle"
! $is_openshift || hack/console.sh "$work/bundle"
hack/relocate.sh "$work/bundle"
[ -z "${MAINTAINER_EMAIL:-}" ] || sed --in-place "s|^  - email: .*|  - email: $MAINTAINER_EMAIL|" "$work"/bundle/manifests/*.clusterserviceversion.yaml
rm -rf "${operator:?}/$VERSION"
mv "$work/bundle" "$operator/$VERSION"

# OperatorHub.io has no file-based catalogs, and its default update graph rejects a bundle that replaces another.
if ! $is_openshift; then
  [ -e "$operator/ci.yaml" ] || printf -- '---\nreviewers: [%s]\nupdateGraph: replaces-mode\n' "$REVIEWERS" > "$operator/ci.yaml"
  exit
fi

{
  printf -- '---\ncatalog_templates:\n- template_name: basic.yaml\n  channels: [%s]\n  skipRange: ">=0.0.0 <%s"\n' "$DEFAULT_CHANNEL" "$VERSION"
  [ -z "$PREVIOUS_VERSION" ] || printf '  replaces: candor.v%s\n' "$PREVIOUS_VERSION"
} > "$operator/$VERSION/release-config.yaml"

# The console shows the icon of the package. The catalog's pipeline would create a package without one, but adds the channel and the bundle
# to an existing template.
template=$operator/catalog-templates/basic.yaml
mkdir -p "$(dirname "$template")"
icon=$(base64 --wrap=0 docs/icon.svg)
[ -e "$template" ] || cat > "$template" <<END
---
schema: olm.template.basic
entries:
- schema: olm.package
  name: candor
  defaultChannel: $DEFAULT_CHANNEL
  icon:
    mediatype: image/svg+xml
    base64data: $icon
END

[ ! -e "$operator/ci.yaml" ] || exit 0

# The clone has a catalog for each OpenShift version. Candor joins all from the bundle's minimum on.
minimum=$(sed -n 's/^  com.redhat.openshift.versions: //p' "$operator/$VERSION/metadata/annotations.yaml")
[ -d "$1/catalogs/$minimum" ] || { echo "$1 lacks catalogs/$minimum. Set SUBMISSION to a clone of $REPOSITORY" >&2; exit 1; }
catalogs=$(ls "$1/catalogs" | grep -E '^v[0-9]+\.[0-9]+$' | sort -V | sed -n "/^$minimum\$/,\$s/.*/\"&\"/p" | paste -s -d , | sed 's/,/, /g')
cat > "$operator/ci.yaml" <<END
---
reviewers: [$REVIEWERS]
fbc:
  enabled: true
  version_promotion_strategy: review-needed
  catalog_mapping:
  - template_name: basic.yaml
    catalog_names: [$catalogs]
    type: olm.template.basic
END
