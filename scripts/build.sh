#!/usr/bin/env bash
# Installs the packages that are missing (as root or with sudo), and builds targets in build/release.
#
#   scripts/build.sh TARGET...    the target `programs` builds everything that gets installed, and no tests
set -euo pipefail
cd "$(dirname "$0")/.."

USAGE="usage: scripts/build.sh [TARGET...]    such as caf-chaos; the default is programs"
for target in "$@"; do
  case $target in
    --help | -h) printf '%s\n\n' "$USAGE" && sed -n '2,/^[^#]/s/^# \?//p' scripts/build.sh && exit 0 ;;
    -*) printf "build.sh: there is no option '%s'\n%s\n" "$target" "$USAGE" >&2 && exit 2 ;;
  esac
done

# shellcheck source=scripts/steps.sh
source scripts/steps.sh

print_estimate 0 "${@:-programs}"
scripts/setup.sh
is_configured release || configure release
# First, so that trouble with npm shows at once and not after minutes of compiling.
compile release page
compile release "${@:-programs}"
printf 'The programs are in build/release/bin.\n' >&2
