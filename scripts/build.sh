#!/usr/bin/env bash
# Installs the packages that are missing (as root or with sudo), and builds targets in build/release.
#
#   scripts/build.sh TARGET...    `programs` is all that gets installed, and no test
set -euo pipefail
cd "$(dirname "$0")/.."

scripts/setup.sh
mkdir -p build
if [[ ! -f build/release/build.ninja ]]; then
  printf 'build: configuring\n' >&2
  cmake --preset release >build/configure-release.log 2>&1 || {
    cat build/configure-release.log >&2
    exit 1
  }
fi
# First, so that trouble with npm shows at once and not after minutes of compiling.
cmake --build --preset release --target page >&2
NINJA_STATUS="[%f/%t, %es] " cmake --build --preset release --target "${@:-programs}" >&2
