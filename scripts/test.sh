#!/usr/bin/env bash
# Installs what is missing, builds, and runs the tests. Ends with ctest's own summary, and the steps that failed.
#
#   scripts/test.sh                  the core tests: unit tests, short simulations, and the main job end to end
#   scripts/test.sh --ci             all quick tests (not labelled full), with warnings as errors; also linters, and
#                                    sanitizers on the code that parses outside input
#   scripts/test.sh --full           all parts, one after the other: long tests, sanitizers, fuzzers and more
#   scripts/test.sh --full PART...   only these parts
#   scripts/test.sh --list           list the parts
#
# CAFNODE_FUZZ_SECONDS sets how long each fuzzer runs; 30 by default.
# CAFNODE_OTP_SCRIPTS sets how many supervision scripts are compared with Erlang/OTP.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=scripts/test_parts.sh
source scripts/test_parts.sh
# shellcheck source=scripts/steps.sh
source scripts/steps.sh

FUZZ_SECONDS=${CAFNODE_FUZZ_SECONDS:-30}
OTP_SCRIPTS=${CAFNODE_OTP_SCRIPTS:-300}
# Sockets, disks, exchanges' frames and configuration files.
SANITIZED_READERS=(net_tests store_tests venues_tests venue_stops_tests bybit_tests okx_tests binance_tests conf_tests)
READER_PROGRAMS=(net_tests reader_tests bybit_tests okx_tests binance_tests)
export CLICOLOR_FORCE=0
failed=()

headline() { printf '\n==== %s ====\n' "$*"; }

# Runs one step; a failure is kept for the end, so that one run shows everything.
step() {
  local what=$1
  shift
  headline "$what"
  if ! "$@"; then
    failed+=("$what")
    headline "FAILED: $what"
  fi
}

# build PRESET [TARGET...]
build() { configure "$1" -DCAFNODE_WERROR=ON && compile "$@"; }

sanitized_readers() {
  build asan-ubsan "${READER_PROGRAMS[@]}" &&
    run_tests asan-ubsan -R "^($(IFS='|' && echo "${SANITIZED_READERS[*]}"))\$"
}

# Many tests wait more than they compute, so this work runs beside them, on what they leave of the cores.
start_idle_work() {
  set -m # a process group of its own, which can be ended as a whole
  (
    chrt --idle --pid 0 "$BASHPID" || true
    build asan-ubsan "${READER_PROGRAMS[@]}" &>/dev/null || true # sanitized_readers reports a failure
    python3 scripts/lint.py && python3 scripts/lint_test.py
  ) </dev/null >build/lint.log 2>&1 &
  idle_work=$!
  set +m
  trap 'kill -- "-$idle_work" 2>/dev/null || true' EXIT
}

await_idle_work() {
  local status=0
  wait "$idle_work" || status=$?
  trap - EXIT
  cat build/lint.log
  return $status
}

has_libfuzzer() {
  mkdir -p build
  local probe='extern "C" int LLVMFuzzerTestOneInput(const unsigned char*, unsigned long) { return 0; }'
  command -v clang++-22 >/dev/null &&
    clang++-22 -fsanitize=fuzzer,address -x c++ - -o build/libfuzzer-probe 2>/dev/null <<<"$probe"
}

# Every program of that build whose name says that it fuzzes.
fuzz_targets() {
  ninja -C build/fuzz -t targets all | sed -n 's|^\([A-Za-z0-9-]*_fuzz\): phony$|\1|p' | sort -u
}

# Folders of inputs to start from.
seeds_of() {
  local folder
  local -a wanted=("tests/fuzz/seeds/$1")
  case $1 in
    config_fuzz) wanted+=(conf tests/conf/bad) ;;
    decode_fuzz) wanted+=(tests/frames) ;;
  esac
  for folder in "${wanted[@]}"; do
    [[ ! -d $folder ]] || printf '%s\n' "$folder"
  done
}

fuzz_one() {
  local target=$1 corpus=build/fuzz/corpus/$1 found=build/fuzz/found/$1
  mkdir -p "$corpus" "$found"
  local -a seeds
  mapfile -t seeds < <(seeds_of "$target")
  headline "fuzz: $target, $FUZZ_SECONDS s"
  "build/fuzz/bin/$target" -max_total_time="$FUZZ_SECONDS" -timeout=10 -rss_limit_mb=2048 -print_final_stats=1 \
    -artifact_prefix="$found/" "$corpus" ${seeds[@]+"${seeds[@]}"} >"build/fuzz/$target.log" 2>&1 || {
    tail -n 60 "build/fuzz/$target.log"
    printf 'the input that did it is in %s\n' "$found"
    return 1
  }
  grep '^stat::' "build/fuzz/$target.log"
}

build_fuzzers() {
  # The libraries report their coverage, too: without it the fuzzer would be blind to them.
  cmake --preset fuzz -DCMAKE_CXX_FLAGS=-fsanitize=fuzzer-no-link || return 1
  local -a targets
  mapfile -t targets < <(fuzz_targets)
  [[ ${#targets[@]} -gt 0 ]] || {
    printf 'no fuzz targets are configured\n'
    return 1
  }
  ninja -C build/fuzz "${targets[@]}"
}

fuzz_all() {
  has_libfuzzer || {
    printf 'skipped: there is no clang with libFuzzer here\n'
    return
  }
  build_fuzzers || return
  local -a targets
  mapfile -t targets < <(fuzz_targets)
  # Side by side: each has one thread, and waits for its time.
  local target status=0
  local -a running=()
  for target in "${targets[@]}"; do
    fuzz_one "$target" &
    running+=("$!")
  done
  for target in "${running[@]}"; do
    wait "$target" || status=1
  done
  return $status
}

# The same scripts each time: a merge is not the place to meet one that was never run.
held_against_otp() {
  if ! command -v erl >/dev/null || ! command -v erlc >/dev/null; then
    printf 'skipped: there is no Erlang here\n'
    return
  fi
  build release sup-trace || return
  python3 tests/supervisors/otp/otp_diff.py --check "$OTP_SCRIPTS" --program build/release/bin/sup-trace \
    --save build/otp-differs
}

run_part() {
  case $1 in
    build-programs) build release programs ;;
    build-tests) build release ;;
    build-sanitized-node) build asan-ubsan caf-node ;;
    build-sanitized-programs) build asan-ubsan cafctl exchange-sim caf-chaos ;;
    build-sanitized-tests) build asan-ubsan ;;
    linters) build release page && python3 scripts/lint.py && python3 scripts/lint_test.py ;;
    otp) held_against_otp ;;
    threads)
      build release cafctl exchange-sim caf-chaos && scripts/build_sanitized_caf.sh && build tsan caf-node &&
        scripts/find_races.sh
      ;;
    fuzzers) fuzz_all ;;
    *) select_tests "$1" && build "$preset" && run_tests "$preset" "${selection[@]}" ;;
  esac
}

list_parts() {
  local part
  for part in "${PARTS[@]}"; do
    printf '%-26s%s\n' "${part%%:*}" "${part#*:}"
  done
}

USAGE="usage: scripts/test.sh [--ci | --full [PART...] | --list | --help]"

refuse() {
  printf 'test.sh: %s\n%s\n' "$1" "$USAGE" >&2
  exit 2
}

run_full() {
  local part began
  local -a names=("${PARTS[@]%%:*}") took=()
  for part in "$@"; do
    [[ $part != *' '* && " ${names[*]} " == *" $part "* ]] || refuse "there is no part '$part'. The parts are:
$(list_parts)"
  done
  [[ $# -gt 0 ]] || set -- "${names[@]}"
  scripts/setup.sh --full
  for part in "$@"; do
    began=$SECONDS
    step "$part" run_part "$part"
    took+=("$part" $(((SECONDS - began) / 60)) $(((SECONDS - began) % 60)))
  done
  headline "times"
  printf '%-26s%3d:%02d\n' "${took[@]}"
}

run_core() {
  print_estimate "${TEST_SECONDS[core]}" core_tests
  scripts/setup.sh --core
  configure release
  compile release page
  compile release core_tests
  select_tests core
  resume_tests release "${selection[@]}"
}

# Leaves ctest's exit code in `status`.
run_ci() {
  print_estimate "${TEST_SECONDS[ci]}" all
  scripts/setup.sh --ci
  headline "release: build"
  build release
  headline "release: tests"
  start_idle_work
  select_tests quick
  run_tests release "${selection[@]}" || status=$?
  [[ $status -eq 0 ]] || failed+=("release: tests")
  step linters await_idle_work
  step "sanitizers: what reads outside bytes" sanitized_readers
  headline "release: summary"
  print_test_summary release
}

main() {
  local status=0
  case "${1:-}" in
    "" | --ci | --list) [[ $# -le 1 ]] || refuse "'$2' cannot follow '$1'" ;;
  esac
  case "${1:-}" in
    "") run_core ;;
    --ci) run_ci ;;
    --full) run_full "${@:2}" ;;
    --list) list_parts ;;
    --help | -h) printf '%s\n\n' "$USAGE" && sed -n '2,/^[^#]/s/^# \?//p' scripts/test.sh ;;
    -*) refuse "there is no option '$1'" ;;
    *) refuse "the name of a part comes after --full, as in: --full $1" ;;
  esac
  [[ ${#failed[@]} -eq 0 ]] || printf 'FAILED: %s\n' "${failed[@]}"
  [[ $status -eq 0 ]] || return $status
  [[ ${#failed[@]} -eq 0 ]]
}

main "$@"
