#!/usr/bin/env bash
# Builds the installed version of CAF with the thread sanitizer into build/caf-tsan/lib, from Debian's source package.
#
# The sanitizer cannot see the atomics of the packaged library, so it would take each message for a race.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
mkdir -p build/caf-tsan/{lib,lists/partial}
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

# One unit for each library, since CAF's headers cost more than its sources. The private names of two sources clash.
build_library() {
  local library=libcaf_$1.so sources=source/libcaf_$1/src apart=$2
  [[ ! -f lib/$library ]] || return 0
  find "$sources" -name '*.cpp' ! -path "$sources/$apart" -printf '#include "%p"\n' | LC_ALL=C sort >"$1.cpp"
  # Against the installed headers. They have the package's configuration, and the node is built with them.
  g++ -std=c++11 -Og -g1 -w -fPIC -fsanitize=thread -shared -Wl,-soname,"$library" "$1.cpp" "$sources/$apart" \
    -o "$library"
  mv "$library" lib
}

[[ -d source ]] || fetch_source
build_library io io/network/native_socket.cpp &
build_library core detail/ripemd_160.cpp
wait $!
