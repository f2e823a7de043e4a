#!/usr/bin/env bash
# Installs the programs that some tests need (PostgreSQL, MariaDB, promtool, Alertmanager and Chromium) from Debian or Ubuntu packages,
# without starting their services. oauth2-proxy and Mailpit come from conda-forge.
set -euo pipefail

# The test for tickets needs a newer Alertmanager than the packages have.
make -s -C "$(dirname "$0")/.." tool-alertmanager >/dev/null
"$(dirname "$0")/install-oauth2-proxy.sh"
"$(dirname "$0")/install-mailpit.sh"

# GitHub's runners have Google Chrome. Without a font, Chromium cannot lay out text.
browser=
command -v chromium google-chrome chromium-browser >/dev/null || browser='chromium fonts-inter'

if [ -z "$browser" ] && [ -x /usr/bin/promtool ] && [ -x /usr/bin/prometheus-alertmanager ] && [ -x /usr/sbin/mariadbd ] &&
  [ -x /usr/bin/my_print_defaults ] && compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null; then
  exit 0
fi
sudo=
[ "$(id -u)" = 0 ] || sudo=sudo

# Debian packages run policy-rc.d before they start a service. Exit code 101 prevents the service from starting.
policy=/usr/sbin/policy-rc.d
if [ ! -e "$policy" ]; then
  printf '#!/bin/sh\nexit 101\n' | $sudo tee "$policy" >/dev/null
  $sudo chmod 755 "$policy"
  trap '$sudo rm -f "$policy"' EXIT
fi
# On GitHub's runners, apt-get removes the MySQL packages because they conflict with MariaDB.
$sudo apt-get update -q
$sudo env DEBIAN_FRONTEND=noninteractive apt-get install -qy --no-install-recommends postgresql mariadb-server-core mariadb-client-core \
  prometheus prometheus-alertmanager $browser
