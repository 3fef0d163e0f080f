#!/usr/bin/env bash
# Runs tests of real processes with the caf-node of build/tsan. The other programs are those of build/release.
#
#   scripts/find_races.sh [SCRIPT...]   names of scripts in tests/e2e; by default those of orders and restarts
#
# Tests kill their nodes, so an exit code would not tell of a race. Reports go to build/tsan/reports instead.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
programs=$PWD/build/tsan/mixed reports=$PWD/build/tsan/reports
rm -rf "$programs" "$reports"
mkdir -p "$programs" "$reports"
ln -s "$PWD"/build/tsan/bin/caf-node "$PWD"/build/release/bin/{cafctl,exchange-sim,caf-chaos} "$programs"
[[ $# -gt 0 ]] || set -- strategy_api direct_pool strategy_failover quoting pools service_kills

status=0
for script in "$@"; do
  TSAN_OPTIONS="log_path=$reports/$script exitcode=0" \
    /usr/bin/python3 -B "tests/e2e/$script.py" --bin "$programs" || status=1
done
if grep -r '^SUMMARY' "$reports"; then
  status=1
fi
exit $status
