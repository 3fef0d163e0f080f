#!/usr/bin/env bash
# Builds caf-node and runs it against the exchange simulator on this machine: three nodes as far apart as Tokyo,
# Singapore and Frankfurt, a pool with some order flow, and the address of the map.
#
#   scripts/run.sh            a cluster in three regions, until Ctrl-C; --nodes N for another number
#   scripts/run.sh --smoke    unattended: breaks things on purpose, waits until they heal, ends with 0 if all did
#
# Installs what is missing (as root or with sudo). State and logs are under var/.
# With CAFNODE_BIN=FOLDER the programs in that folder are run, and nothing is installed or built.
set -euo pipefail
cd "$(dirname "$0")/.."

programs=(caf-node exchange-sim)
case "${1:-}" in
  "" | --nodes) programs+=(cafctl demo-shim) ;;
  --smoke) programs+=(caf-chaos) ;;
  --soak | --orders | --pool-soak)
    [[ $# -eq 2 ]] || { printf 'usage: scripts/run.sh %s MINUTES\n' "$1" >&2; exit 2; }
    programs+=(caf-chaos)
    ;;
  *)
    printf 'usage: scripts/run.sh [--nodes N | --smoke]\n' >&2
    exit 2
    ;;
esac

if [[ -z "${CAFNODE_BIN:-}" ]]; then
  scripts/setup.sh
  mkdir -p build
  if [[ ! -f build/release/build.ninja ]]; then
    printf 'run: configuring the build\n' >&2
    cmake --preset release >build/configure-release.log 2>&1 || {
      cat build/configure-release.log >&2
      exit 1
    }
  fi
  # First, so that trouble with npm shows at once and not after minutes of compiling.
  cmake --build --preset release --target page >&2
  NINJA_STATUS="[%f/%t, %es] " cmake --build --preset release --target "${programs[@]}" >&2
  CAFNODE_BIN=build/release/bin
fi

case "${1:-}" in
  "" | --nodes) exec python3 scripts/launcher.py --bin "$CAFNODE_BIN" "$@" ;;
  --smoke)
    "$CAFNODE_BIN/caf-chaos" run conf/chaos/smoke.yaml
    "$CAFNODE_BIN/caf-chaos" run conf/chaos/lose-a-node.yaml
    "$CAFNODE_BIN/caf-chaos" run conf/chaos/lose-the-master.yaml
    exec "$CAFNODE_BIN/caf-chaos" run conf/chaos/pool-smoke.yaml
    ;;
  --soak | --orders | --pool-soak) exec "$CAFNODE_BIN/caf-chaos" run "conf/chaos/${1#--}.yaml" --for "$2m" ;;
esac
