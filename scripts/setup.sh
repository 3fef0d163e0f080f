#!/usr/bin/env bash
# Installs the packages that caf-node builds with and that are missing. For Debian 12 and 13; Ubuntu 24.04 is untried.
# GCC 16, CMake 4.4 and, for the page, Node.js 26 must be there already, since those systems' archives lack them.
#
#   scripts/setup.sh          what building, running and packaging need
#   scripts/setup.sh --core   also the Python modules that a plain test.sh needs
#   scripts/setup.sh --test   also Chromium (the page's tests) and proxies (microsocks, tinyproxy, stunnel)
#   scripts/setup.sh --ci     also clang-format 14, the linters (clang-tidy, flake8, mypy, shellcheck), etcd, valgrind,
#                             iproute2 and nftables (a cluster in namespaces), and what checks the installed files:
#                             systemd-analyze, zsh, fish and promtool (on Debian 12 with the Prometheus server)
#   scripts/setup.sh --full   also clang with its sanitizers' runtime (fuzzing), Erlang (supervision beside OTP's)
#                             and lintian
#
# It asks no questions, and changes nothing if no package is missing. It needs root or sudo to install.
set -euo pipefail
# shellcheck source=scripts/progress.sh
source "$(dirname "${BASH_SOURCE[0]}")/progress.sh"

BOOST_VERSIONS="1.81 1.83 1.88 1.90" # the first that is installed, else the first that can be had

say() { printf '%s\n' "setup: $*" >&2; }

die() {
  say "$@"
  exit 1
}

installed() { [[ "$(dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null)" == installed ]]; }

available() { [[ -n "$(apt-cache policy "$1" 2>/dev/null | awk '/Candidate:/ && $2 != "(none)"')" ]]; }

needed_packages() {
  printf '%s\n' libc6-dev ninja-build ccache pkg-config python3 python3-websockets openssl ca-certificates \
    libcaf-dev libc-ares-dev libssl-dev libfmt-dev libspdlog-dev libyaml-cpp-dev libsimdjson-dev prometheus-cpp-dev \
    libsqlite3-dev libjemalloc-dev libcli11-dev doctest-dev dpkg-dev file
}

core_packages() {
  needed_packages
  printf '%s\n' python3-jsonschema python3-yaml
}

# The page's tests are skipped without a browser.
test_packages() {
  core_packages
  # The tests start these proxies themselves. Unlike tinyproxy, none of them runs a service once it is installed.
  printf '%s\n' microsocks tinyproxy-bin stunnel4
  command -v chromium >/dev/null || printf '%s\n' chromium fonts-dejavu-core
}

# Where the archive has no such package, the step that needs it is skipped and says so.
ci_packages() {
  test_packages
  printf '%s\n' clang-format-14 iproute2 nftables libraft-dev flake8 mypy shellcheck
  printf '%s\n' clang-tidy-22
  printf '%s\n' systemd zsh fish libtcmalloc-minimal4 valgrind
  printf '%s\n' etcd-server etcd-client # the tests start their own members; the package's service is not used
  if ! command -v promtool >/dev/null; then
    if available promtool; then printf '%s\n' promtool; else printf '%s\n' prometheus; fi
  fi
}

full_packages() {
  ci_packages
  printf '%s\n' clang-22 libclang-rt-22-dev erlang-base lintian
  printf '%s\n' nginx-light # the page's login test starts its own; the package's service is not used
}

# require_tool NAME LEAST_VERSION COMMAND...: the command prints the version.
require_tool() {
  local found
  found=$("${@:3}" 2>/dev/null | grep -oE -m 1 '[0-9]+(\.[0-9]+)+') ||
    die "$1 $2 or later is needed, and '$3' is not found"
  dpkg --compare-versions "$found" ge "$2" ||
    die "$1 $2 or later is needed, and '$3' is $found; put a newer one first on PATH"
}

boost_installed() {
  local version
  for version in $BOOST_VERSIONS; do
    if installed "libboost${version}-dev" && installed "libboost-json${version}-dev"; then
      return 0
    fi
  done
  return 1
}

boost_packages() {
  local version
  for version in $BOOST_VERSIONS; do
    if available "libboost-json${version}-dev"; then
      printf '%s\n' "libboost${version}-dev" "libboost-json${version}-dev"
      return
    fi
  done
  die "no Boost of ${BOOST_VERSIONS// /, } in this system's archive; Debian 12 has one"
}

missing_of() {
  local package
  for package in "$@"; do
    installed "$package" || printf '%s\n' "$package"
  done
}

as_root() {
  if [[ $EUID -eq 0 ]]; then
    "$@"
  else
    sudo -n true 2>/dev/null || say "sudo may ask for your password"
    sudo "$@"
  fi
}

apt_get() {
  as_root env DEBIAN_FRONTEND=noninteractive apt-get -q -o DPkg::Lock::Timeout=300 -o Dpkg::Use-Pty=0 "$@"
}

# After Ctrl-C, apt refuses to work until dpkg has finished, and unpacked packages may lack what they depend on.
finish_interrupted_install() {
  [[ -n "$(ls -A /var/lib/dpkg/updates)$(dpkg --audit 2>/dev/null)" ]] || return 0
  say "finishing an installation that was interrupted"
  as_root env DEBIAN_FRONTEND=noninteractive dpkg --configure --pending || true
  apt_get install -y --fix-broken --no-remove --no-install-recommends
}

apt_install() { finish_interrupted_install && apt_get install -y --no-install-recommends "$@"; }

install_packages() {
  local removed log
  removed=$(apt-get -s install --no-install-recommends "$@" 2>/dev/null | awk '/^Remv/ {print $2}' | paste -sd ' ')
  [[ -z "$removed" ]] || say "apt removes what cannot stand beside them: $removed"
  say "installing $*"
  as_root true # the line of progress would hide a question for the password
  log=$(mktemp)
  with_log_on_failure installing "$log" . apt_install "$@" || die "apt could not install them; its reason stands above"
  rm "$log"
}

main() {
  local level=needed
  case "${1:-}" in
    "") ;;
    --core | --test | --ci | --full) level=${1#--} ;;
    --help | -h) sed -n '2,/^[^#]/s/^# \?//p' "${BASH_SOURCE[0]}" && exit 0 ;;
    *) say "usage: scripts/setup.sh [--core | --test | --ci | --full]"; exit 2 ;;
  esac
  command -v dpkg-query >/dev/null || die "this is not Debian or Ubuntu; CONTRIBUTING.md lists what to install by hand"
  [[ -n ${CXX:-} ]] || require_tool GCC 16 c++ -dumpfullversion # CMake checks a compiler that CXX names
  require_tool CMake 4.4 cmake --version

  local -a wanted missing
  mapfile -t wanted < <("${level}_packages")
  mapfile -t missing < <(missing_of "${wanted[@]}")
  if [[ ${#missing[@]} -eq 0 ]] && boost_installed; then
    return
  fi

  [[ $EUID -eq 0 ]] || command -v sudo >/dev/null || die "missing: ${missing[*]}; run this as root or install sudo"
  say "refreshing the package lists"
  apt_get update >/dev/null || say "could not refresh them; going on with those at hand"
  mapfile -t wanted < <("${level}_packages") # the lists know better now which packages there are
  mapfile -t missing < <(missing_of "${wanted[@]}")
  local -a chosen=()
  local package
  for package in "${missing[@]}"; do
    if available "$package"; then
      chosen+=("$package")
    elif needed_packages | grep -qx -- "$package"; then
      die "this system's archive has no package $package; Debian 12 has it"
    else
      say "this system's archive has no package $package; going on without"
    fi
  done
  boost_installed || mapfile -t -O "${#chosen[@]}" chosen < <(boost_packages)
  [[ ${#chosen[@]} -eq 0 ]] || install_packages "${chosen[@]}"
}

main "$@"
