#!/usr/bin/env bash
# Builds VERSION of the kubectl plugin for all PLUGIN_PLATFORMS. Writes the archives and the krew manifest, candor.yaml, to DIR.
# hack/relocate.sh describes the other variables. Requires GNU tar.
#
#   hack/plugin.sh DIR
set -euo pipefail
cd "$(dirname "$0")/.."

out=$1
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$out"
go run ./hack/licenses "$work/licenses" ./cmd/kubectl-candor

hack/relocate.sh > "$out/candor.yaml" <<END
apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: candor
spec:
  version: v$VERSION
  homepage: https://github.com/candor-dev/candor
  shortDescription: Show which security findings to fix first
  description: |
    Shows which Candor Findings to fix first, which workloads contain a
    vulnerability, and what happened to a Finding and why. It can also suppress
    a Finding.
  caveats: |
    This plugin needs Candor in the cluster. See
    https://candor-dev.github.io/candor/
  platforms:
END
for platform in $PLUGIN_PLATFORMS; do
  os=${platform%/*} arch=${platform#*/} binary=kubectl-candor
  [ "$os" != windows ] || binary=kubectl-candor.exe
  GOOS=$os GOARCH=$arch make --no-print-directory kubectl-candor VERSION="$VERSION" >&2
  mkdir "$work/archive"
  install bin/kubectl-candor "$work/archive/$binary"
  cp -r LICENSE "$work/licenses" "$work/archive"
  archive=kubectl-candor-$os-$arch.tar.gz
  tar --create --gzip --file "$out/$archive" --directory "$work/archive" --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner .
  rm -r "$work/archive"
  case $arch in ppc64le | s390x) continue ;; esac # krew's index rejects a manifest with a platform that krew does not support
  checksum=$(sha256sum "$out/$archive" | cut -d ' ' -f 1)
  hack/relocate.sh >> "$out/candor.yaml" <<END
  - selector:
      matchLabels: {os: $os, arch: $arch}
    uri: https://github.com/candor-dev/candor/releases/download/v$VERSION/$archive
    sha256: $checksum
    bin: $binary
END
done
