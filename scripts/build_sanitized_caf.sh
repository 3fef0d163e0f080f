#!/usr/bin/env bash
# Builds the installed version of CAF with the thread sanitizer into build/caf-tsan/lib, from Debian's source package.
#
# The sanitizer cannot see the atomics of the packaged library, so it would take each message for a race.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
mkdir -p build/caf-tsan/{lib,lists/partial,objects}
cd build/caf-tsan

# With package lists of its own, since few systems list source packages.
fetch_source() {
  local -a apt=(apt-get -q -o "Dir::Etc::SourceList=$PWD/sources.list" -o Dir::Etc::SourceParts=-
    -o "Dir::State::Lists=$PWD/lists" -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache=)
  apt-cache madison libcaf-dev | awk '{split($6, at, "/"); print "deb-src", $5, at[1], at[2]}' | sort -u >sources.list
  "${apt[@]}" update
  "${apt[@]}" source --tar-only "$(dpkg-query -W -f '${source:Package}=${source:Version}' libcaf-dev)"
  tar -xf ./*.orig.tar.* --one-top-level=source --strip-components=1
}

[[ -d source ]] || fetch_source
for part in core io; do
  library=lib/libcaf_$part.so
  [[ ! -f $library ]] || continue
  mkdir -p "objects/$part"
  # Against the installed headers. They have the package's configuration, and the node is built with them.
  # shellcheck disable=SC2016 # for the inner shell
  find "source/libcaf_$part/src" -name '*.cpp' -print0 |
    xargs -0 -n 1 -P "$(nproc)" bash -c \
      'g++ -std=c++11 -Og -g1 -w -fPIC -fsanitize=thread -c "$1" -o "$0/${1//\//_}.o"' "objects/$part"
  g++ -shared -fsanitize=thread -Wl,-soname,"libcaf_$part.so" "objects/$part"/*.o -o "$library"
done
