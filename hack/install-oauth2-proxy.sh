#!/usr/bin/env bash
# Installs oauth2-proxy from conda-forge for the tests, unless it is in PATH. test/support/needs looks for it in the same directory.
set -euo pipefail
target=$HOME/.cache/candor/oauth2-proxy-7.15.1

if command -v oauth2-proxy >/dev/null || [ -x "$target/bin/oauth2-proxy" ]; then exit 0; fi
conda=$(command -v micromamba || command -v conda) || { echo "oauth2-proxy was not installed, because it requires micromamba or conda" >&2; exit 0; }
"$conda" create --quiet --yes --prefix "$target" --override-channels --channel conda-forge oauth2-proxy=7.15.1
