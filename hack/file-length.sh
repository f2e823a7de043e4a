#!/usr/bin/env bash
# Fails if any .go file has more than 900 lines. Test files and generated files are excluded.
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
