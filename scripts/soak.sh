#!/usr/bin/env bash
# Injects faults for MINUTES (60 by default), and checks that caf-node recovers from each.
#
#   scripts/soak.sh [MINUTES]            checks that memory and open files do not grow (conf/chaos/soak.yaml),
#                                        then stops a node a thousand times
#   scripts/soak.sh --orders [MINUTES]   kills a node repeatedly, and checks every order (conf/chaos/orders.yaml)
#   scripts/soak.sh --cluster [MINUTES]  the same for a pool on three nodes (conf/chaos/pool-soak.yaml)
set -euo pipefail
if [[ ${1:-} == --help || ${1:-} == -h ]]; then
  sed -n '2,/^[^#]/s/^# \?//p' "$0"
  exit 0
fi
here=$(dirname "$0")
if [[ "${1:-}" == --orders ]]; then
  exec "$here/run.sh" --orders "${2:-60}"
elif [[ "${1:-}" == --cluster ]]; then
  exec "$here/run.sh" --pool-soak "${2:-60}"
fi
"$here/run.sh" --soak "${1:-60}"
exec python3 "$here/stop_storm.py" --bin "${CAFNODE_BIN:-$here/../build/release/bin}" --rounds 1000
