#!/usr/bin/env bash
# Replaces the addresses in the sources with those of a release: hack/relocate.sh [PATH...]. It changes the files in each PATH, or filters
# standard input. GITHUB_REPOSITORY is the OWNER/NAME of the repository that publishes the release, and REGISTRY contains its images. The Go
# module's path is not an address, and stays. Requires GNU sed to change files.
set -euo pipefail

owner=$(tr '[:upper:]' '[:lower:]' <<<"${GITHUB_REPOSITORY%/*}")
script="s#ghcr\.io/candor-dev/#$REGISTRY/#g
s#candor-dev\.github\.io/candor/#$owner.github.io/${GITHUB_REPOSITORY#*/}/#g
s#(https://(github|raw\.githubusercontent)\.com)/candor-dev/candor([^[:alnum:]_-]|\$)#\1/$GITHUB_REPOSITORY\3#g"

if [ $# = 0 ]; then
  sed -E "$script"
else
  find "$@" -type f -exec sed -E --in-place "$script" {} +
fi
