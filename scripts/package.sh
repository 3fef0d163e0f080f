#!/usr/bin/env bash
# Makes the Debian package, and prints its path. It fits the release of Debian that it is made on.
#
#   scripts/package.sh                  installs what is missing, builds the programs, and packages them
#   scripts/package.sh --from BUILD     packages a build folder as it is; installs and builds nothing
#   scripts/package.sh --output FOLDER  writes the package to FOLDER instead of build/package
#
# DEBFULLNAME and DEBEMAIL name the package's maintainer.
set -euo pipefail

usage() {
  printf 'usage: scripts/package.sh [--from BUILD] [--output FOLDER]\n' >&2
  exit 2
}

if [[ ${1:-} == --help || ${1:-} == -h ]]; then
  sed -n '2,/^[^#]/s/^# \?//p' "$0"
  exit 0
fi

root=$(realpath "$(dirname "$0")/..")
build="" output=$root/build/package
while [[ $# -gt 0 ]]; do
  [[ -n ${2:-} ]] || usage
  case $1 in
    --from) build=$(realpath -m "$2") ;;
    --output) output=$(realpath -m "$2") ;;
    *) usage ;;
  esac
  shift 2
done

if [[ -z $build ]]; then
  "$root/scripts/build.sh" programs
  build=$root/build/release
fi
if [[ ! -f $build/packaging/cpack.cmake ]]; then
  printf 'package: %s is not a configured build folder of the whole project\n' "$build" >&2
  exit 2
fi

umask 022
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cpack --config "$build/packaging/cpack.cmake" -B "$work" >&2
mkdir -p "$output"
for made in "$work"/*.deb; do
  cp "$made" "$output/"
  printf '%s\n' "$output/${made##*/}"
done
