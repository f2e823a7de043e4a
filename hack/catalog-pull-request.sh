#!/usr/bin/env bash
# Opens a pull request that adds the published VERSION to the community catalog REPOSITORY. Requires gh. GH_TOKEN is a token that can fork
# REPOSITORY. AUTHOR is the name and email address for the sign-off, such as "Ada Lovelace <ada@example.com>". REVIEWERS defaults to the
# token's user.
set -euo pipefail
cd "$(dirname "$0")/.."

if [[ ! ${AUTHOR:-} =~ ^(.+)\ \<(.+@.+)\>$ ]]; then
  echo 'set AUTHOR, or the variable CATALOG_AUTHOR on GitHub, to a name and an address, such as "Ada Lovelace <ada@example.com>"' >&2
  exit 1
fi
name=${BASH_REMATCH[1]}
email=${BASH_REMATCH[2]}
server=${GITHUB_SERVER_URL:-https://github.com}
user=$(gh api user --jq .login)
fork=$user/${REPOSITORY#*/}
branch=candor-v$VERSION
title="operator candor ($VERSION)"
clone=$(mktemp -d)
trap 'rm -rf "$clone"' EXIT

gh auth setup-git
gh repo fork "$REPOSITORY" --clone=false --default-branch-only
# The branch starts from the catalog itself, because a fork lacks the versions that were merged after it was made.
git clone --depth=1 "$server/$REPOSITORY" "$clone"
make --no-print-directory submission SUBMISSION="$clone" REPOSITORY="$REPOSITORY" VERSION="$VERSION" REVIEWERS="${REVIEWERS:-$user}" \
  MAINTAINER_EMAIL="$email"
cd "$clone"
git add operators/candor
git -c user.name="$name" -c user.email="$email" commit --quiet --signoff --message "$title"
gh repo sync "$fork" # a shallow clone can only push to a repository that has its history
git push --force "$server/$fork" "HEAD:refs/heads/$branch"
gh pr create --repo "$REPOSITORY" --head "$user:$branch" --title "$title" --body "https://github.com/$GITHUB_REPOSITORY/releases/tag/v$VERSION"
