#!/usr/bin/env bash
# Makes the Debian package, and prints its path. It fits the release of Debian that it is made on.
#
#   scripts/package.sh                  installs what is missing, builds the programs, packages them, and tests the
#                                       package; caf-node is built twice more, to optimise it by a profile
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

project=$(realpath "$(dirname "$0")/..")
build="" profiled="" output=$project/build/package
while [[ $# -gt 0 ]]; do
  [[ -n ${2:-} ]] || usage
  case $1 in
    --from) build=$(realpath -m "$2") ;;
    --output) output=$(realpath -m "$2") ;;
    *) usage ;;
  esac
  shift 2
done

build_profiled_node() (
  cd "$project"
  # shellcheck disable=SC1091 # it is checked by itself
  source scripts/steps.sh
  configure profiled -DCAFNODE_PROFILE=generate
  compile profiled caf-node
  find "$profiled" -name '*.gcda' -delete # the counts of an earlier training would add up with the new ones
  printf 'package: training caf-node\n' >&2
  /usr/bin/python3 -B scripts/train_node.py "$profiled/bin/caf-node" "$build/bin"
  configure profiled -DCAFNODE_PROFILE=use
  compile profiled caf-node
)

if [[ -z $build ]]; then
  "$project/scripts/build.sh" programs
  build=$project/build/release profiled=$project/build/profiled
  build_profiled_node >&2
fi
if [[ ! -f $build/packaging/cpack.cmake ]]; then
  printf 'package: %s is not a configured build folder of the whole project\n' "$build" >&2
  exit 2
fi

umask 022
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
CAFNODE_PROFILED_BUILD=$profiled cpack --config "$build/packaging/cpack.cmake" -B "$work" >&2
if [[ -n $profiled ]]; then # no test has run that node yet
  printf 'package: testing the packaged programs under faults\n' >&2
  dpkg-deb --extract "$work"/*.deb "$work/unpacked"
  "$work/unpacked/usr/bin/caf-node" demo --smoke >&2
fi
mkdir -p "$output"
for made in "$work"/*.deb; do
  cp "$made" "$output/"
  printf '%s\n' "$output/${made##*/}"
done
