#!/usr/bin/env bash
# Installs llama.cpp from conda-forge and a small model from Hugging Face in the given directory, which is deleted first.
# Usage: install.sh DIRECTORY [135M|1.7B]
set -euo pipefail
source=$(dirname "$0") target=$1 size=${2:-135M}

conda=$(command -v micromamba || command -v conda) || { echo "installing llama.cpp requires micromamba or conda" >&2; exit 1; }
rm -rf "$target"
"$conda" create --quiet --yes --prefix "$target/conda" --override-channels --channel conda-forge 'llama.cpp=9222=cpu*'

python3 -m venv "$target/venv"
"$target/venv/bin/pip" install --quiet --disable-pip-version-check --requirement "$source/requirements.txt"
# A mirror's setup can have a timeout of many years, with which the client's HTTP library overflows.
[ "${HF_HUB_ETAG_TIMEOUT:-0}" -le 86400 ] || export HF_HUB_ETAG_TIMEOUT=86400
"$target/venv/bin/python" "$source/download_model.py" "$target/model.gguf" "$size"
rm -r "$target/venv"

ln -s conda/bin/llama-server "$target/llama"
