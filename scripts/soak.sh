#!/usr/bin/env bash
# Lets caf-node heal from faults for so many minutes (60 unless said).
#
#   scripts/soak.sh [MINUTES]            neither memory nor open files may grow: conf/chaos/soak.yaml; then a node is
#                                        stopped a thousand times
#   scripts/soak.sh --orders [MINUTES]   killed again and again, it accounts for each order: conf/chaos/orders.yaml
#   scripts/soak.sh --cluster [MINUTES]  the same of a pool on three nodes: conf/chaos/pool-soak.yaml
set -euo pipefail
here=$(dirname "$0")
if [[ "${1:-}" == --orders ]]; then
  exec "$here/run.sh" --orders "${2:-60}"
elif [[ "${1:-}" == --cluster ]]; then
  exec "$here/run.sh" --pool-soak "${2:-60}"
fi
"$here/run.sh" --soak "${1:-60}"
exec python3 "$here/stop_storm.py" --bin "${CAFNODE_BIN:-$here/../build/release/bin}" --rounds 1000
