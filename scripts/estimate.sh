# shellcheck shell=bash
# About how long a build and its tests take on this machine. Needs neither Python nor a compiler.

# The calibration, for the Xeon of docs/internals/benchmarks.md. `probe_ms` prints about PROBE_MS there.
PROBE_MS=780
# Processor seconds to build a target from nothing. caf-node stands for the demo, which the others include.
declare -A COLD_SECONDS=([caf-node]=1330 [caf-chaos]=1760 [programs]=2000 [core_tests]=2290 [all]=2600)
# Rough seconds on the clock, with two cores.
INSTALL_SECONDS=150
# shellcheck disable=SC2034 # for test.sh
declare -A TEST_SECONDS=([core]=240 [ci]=1300)

CGROUPS=/sys/fs/cgroup

# Processor time, so that a busy moment does not count.
probe_ms() {
  local LC_ALL=C TIMEFORMAT=%3U took round
  took=$({ time for ((round = 0; round < 200000; round++)); do :; done; } 2>&1)
  echo $((10#${took//[!0-9]/}))
}

# nproc does not know a container's quota.
usable_millicores() {
  local root=$CGROUPS usable=$(($(nproc) * 1000)) group quota period
  local -a limits=("$(paste "$root"/cpu/cpu.cfs_{quota,period}_us 2>/dev/null || true)")
  group=$(sed -n 's/^0:://p' /proc/self/cgroup 2>/dev/null || true)/
  while [[ $group == */* ]]; do
    group=${group%/*}
    [[ ! -r $root$group/cpu.max ]] || limits+=("$(<"$root$group/cpu.max")")
  done
  while read -r quota period; do
    [[ $quota != [0-9]* ]] || usable=$((quota * 1000 / period < usable ? quota * 1000 / period : usable))
  done < <(printf '%s\n' "${limits[@]}")
  echo "$usable"
}

usable_cores() { echo $((($(usable_millicores) + 999) / 1000)); }

# compile_seconds_left TARGET...: the cold time, by the share of the units that are out of date.
compile_seconds_left() {
  local target largest=caf-node left total
  for target in "$@"; do
    [[ ${COLD_SECONDS[$target]:-0} -le ${COLD_SECONDS[$largest]} ]] || largest=$target
  done
  if [[ ! -f build/release/build.ninja ]]; then
    echo "${COLD_SECONDS[$largest]}"
    return
  fi
  # A dry run of build.ninja itself ends at the step that would run CMake again.
  echo 'include build.ninja' >build/release/estimate.ninja
  left=$(ninja -C build/release -f estimate.ninja -n "$@" 2>&1 | grep -c 'Building C' || true)
  total=$(ninja -C build/release -t commands "$largest" "$@" 2>&1 | grep -c ' -o .* -c ' || true)
  echo $((total > 0 ? COLD_SECONDS[$largest] * left / total : 0))
}

# print_estimate TEST_SECONDS TARGET...
print_estimate() {
  local millicores jobs seconds minutes
  millicores=$(usable_millicores)
  # With little memory, the build's job pool is smaller than the cores.
  jobs=$(sed -n '/^  depth = /{s///p;q}' build/release/CMakeFiles/rules.ninja 2>/dev/null || true)
  seconds=$(($(compile_seconds_left "${@:2}") * 1000 / (jobs && jobs * 1000 < millicores ? jobs * 1000 : millicores)))
  [[ $seconds -gt 0 || $1 -gt 0 ]] || return 0
  # Half of the tests' time is waiting, which no processor shortens.
  seconds=$(((seconds + $1 * 1000 / millicores) * $(probe_ms) / PROBE_MS + $1 / 2))
  [[ -f build/release/build.ninja || -d /usr/include/caf ]] || seconds=$((seconds + INSTALL_SECONDS))
  minutes="$(((seconds + 30) / 60)) minutes"
  [[ $seconds -ge 90 ]] || minutes="a minute"
  printf 'This takes about %s on this machine (usable cores: %s), or less with a warm compiler cache.\n' \
    "$minutes" "$(usable_cores)" >&2
}
