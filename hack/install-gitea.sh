#!/usr/bin/env bash
# Installs Gitea from conda-forge for the tests, unless it is in PATH. test/support/gitea looks for it in the same directory.
set -euo pipefail
target=$HOME/.cache/candor/gitea-1.25.5

if command -v gitea >/dev/null || [ -x "$target/bin/gitea" ]; then exit 0; fi
conda=$(command -v micromamba || command -v conda) || { echo "Gitea was not installed, because it requires micromamba or conda" >&2; exit 0; }
"$conda" create --quiet --yes --prefix "$target" --override-channels --channel conda-forge gitea=1.25.5
