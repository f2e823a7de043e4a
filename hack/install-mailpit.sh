#!/usr/bin/env bash
# Installs Mailpit from conda-forge for the tests, unless it is in PATH. test/support/mailpit looks for it in the same directory.
set -euo pipefail
target=$HOME/.cache/candor/mailpit-1.30.1

if command -v mailpit >/dev/null || [ -x "$target/bin/mailpit" ]; then exit 0; fi
conda=$(command -v micromamba || command -v conda) || { echo "mailpit was not installed, because it requires micromamba or conda" >&2; exit 0; }
"$conda" create --quiet --yes --prefix "$target" --override-channels --channel conda-forge mailpit=1.30.1
