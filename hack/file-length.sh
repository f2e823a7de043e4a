#!/usr/bin/env bash
# Fails if a .go file that is neither a test nor generated has more than 900 lines.
set -euo pipefail
cd "$(dirname "$0")/.."

failed=0
while IFS= read -r file; do
  [ -f "$file" ] || continue
  lines=$(wc -l <"$file")
  if [ "$lines" -gt 900 ] && ! grep -qE '^// Code generated .* DO NOT EDIT\.$' "$file"; then
    echo "$file has $lines lines, but the limit is 900: split it by topic"
    failed=1
  fi
done < <(git ls-files --cached --others --exclude-standard '*.go' ':!*_test.go')
exit $failed
