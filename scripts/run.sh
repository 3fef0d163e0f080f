#!/usr/bin/env bash
# Builds caf-node and runs `caf-node demo` on this machine: three nodes with the latencies of Tokyo, Singapore and
# Frankfurt, four simulated exchanges, some order flow, and the map.
#
#   scripts/run.sh            a cluster in three regions, until Ctrl-C; --nodes N for another number
#   scripts/run.sh --etcd     the same with the cluster's log on etcd, which must be installed
#   scripts/run.sh --smoke    unattended: injects faults, and exits with 0 if the nodes recover from all
#
# Installs what is missing (as root or with sudo). State and logs are under var/.
# With CAFNODE_BIN=FOLDER the programs in that folder are run, and nothing is installed or built.
set -euo pipefail
cd "$(dirname "$0")/.."

USAGE="usage: scripts/run.sh [--nodes N | --etcd | --smoke]"

programs=(caf-node exchange-sim)
case "${1:-}" in
  "" | --nodes | --etcd) programs+=(cafctl demo-shim) ;;
  --smoke) programs+=(caf-chaos) ;;
  --soak | --orders | --pool-soak)
    [[ $# -eq 2 ]] || { printf 'usage: scripts/run.sh %s MINUTES\n' "$1" >&2; exit 2; }
    programs+=(caf-chaos)
    ;;
  --help | -h) printf '%s\n\n' "$USAGE" && sed -n '2,/^[^#]/s/^# \?//p' scripts/run.sh && exit 0 ;;
  *) printf '%s\n' "$USAGE" >&2 && exit 2 ;;
esac
# The demo checks the range, but only after the build.
if [[ ${1:-} =~ ^--(nodes|soak|orders|pool-soak)$ && ! ${2:-} =~ ^[0-9.]*[1-9][0-9.]*$ ]]; then
  printf "run.sh: '%s' is not a number above 0\n" "${2:-}" >&2
  exit 2
fi

[[ -n "${CAFNODE_BIN:-}" ]] || scripts/build.sh "${programs[@]}"
CAFNODE_DEMO_SCRIPTS=$PWD/scripts exec "${CAFNODE_BIN:-build/release/bin}/caf-node" demo --dir var "$@"
