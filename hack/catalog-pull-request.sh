#!/usr/bin/env bash
# Opens a pull request that adds the published VERSION to the community catalog REPOSITORY. Requires gh. GH_TOKEN is a token that can fork
# REPOSITORY. AUTHOR is the name and email address for the sign-off, such as "Ada Lovelace <ada@example.com>".
set -euo pipefail
cd "$(dirname "$0")/.."

clone=dist/${REPOSITORY#*/}
email=${AUTHOR#*<}
gh auth setup-git
mkdir -p dist
(cd dist && gh repo fork "$REPOSITORY" --clone --default-branch-only -- --depth=1)
make submission SUBMISSION="$clone" REPOSITORY="$REPOSITORY" VERSION="$VERSION"
cd "$clone"
git config user.name "${AUTHOR% <*}"
git config user.email "${email%>}"
git switch --create "candor-v$VERSION"
git add operators/candor
git commit --signoff --message "operator candor ($VERSION)"
git push --set-upstream origin HEAD
gh pr create --repo "$REPOSITORY" --fill
