#!/usr/bin/env bash
# Builds the programs, without the tests, and installs the same files as the Debian package.
#
#   scripts/install.sh [PREFIX]    by default /usr/local; uses sudo where the prefix cannot be written
set -euo pipefail

if [[ ${1:-} == --help || ${1:-} == -h ]]; then
  sed -n '2,/^[^#]/s/^# \?//p' "$0"
  exit 0
fi
if [[ $# -gt 1 || ${1:-} == -* ]]; then
  printf 'usage: scripts/install.sh [PREFIX]\n' >&2
  exit 2
fi
prefix=$(realpath -m "${1:-/usr/local}")
cd "$(dirname "$0")/.."

scripts/build.sh programs
command=(cmake --install build/release --component node --strip --prefix "$prefix")
if [[ $EUID -ne 0 ]] && ! { mkdir -p "$prefix" 2>/dev/null && [[ -w $prefix && $prefix != /usr/local ]]; }; then
  command=(sudo "${command[@]}")
fi
"${command[@]}" >build/install.log
printf 'Installed in %s; build/install.log lists the files. Try: %s/bin/caf-node demo\n' "$prefix" "$prefix"
if ! python3 -c 'import cafnode' 2>/dev/null; then
  printf 'For strategies in Python: export PYTHONPATH=%q\n' "$prefix/share/caf-node/python"
fi
