#!/usr/bin/env bash
# Installs what is missing, builds, and runs the tests. Ends with ctest's own summary, and the steps that failed.
#
#   scripts/test.sh           the release build and its quick tests (all but those labelled full)
#   scripts/test.sh --ci      with warnings as errors; also linters, and sanitizers on what reads outside bytes
#   scripts/test.sh --full    also whether each header compiles alone, and random supervision scripts on OTP's own
#                             supervisor and on ours, where there is erl; then everything under the address and
#                             undefined-behaviour sanitizers, and each fuzz target for 30 s where clang has libFuzzer
#
# CAFNODE_FUZZ_SECONDS changes the 30 s, CAFNODE_OTP_SCRIPTS the number of scripts.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

JOBS=$(nproc)
FUZZ_SECONDS=${CAFNODE_FUZZ_SECONDS:-30}
OTP_SCRIPTS=${CAFNODE_OTP_SCRIPTS:-300}
export NINJA_STATUS="[%f/%t, %es] " CLICOLOR_FORCE=0
failed=()
linters=""
sanitized_build=""
fuzz_build=""

headline() { printf '\n==== %s ====\n' "$*"; }

# Runs one step of the full run; a failure is kept for the end, so that one run shows everything.
step() {
  local what=$1
  shift
  headline "$what"
  if ! "$@"; then
    failed+=("$what")
    headline "FAILED: $what"
  fi
}

configure() {
  cmake --preset "$@" >"build/configure-$1.log" 2>&1 || {
    cat "build/configure-$1.log"
    return 1
  }
}

build() { configure "$@" && cmake --build --preset "$1" --parallel "$JOBS"; }

# On what the tests of the release build leave of the cores.
start_sanitized_build() {
  (configure asan-ubsan && nice -n 19 cmake --build --preset asan-ubsan --parallel "$JOBS") >build/asan-ubsan.log 2>&1 &
  sanitized_build=$!
}

start_fuzz_build() {
  build_fuzzers >build/fuzz.log 2>&1 &
  fuzz_build=$!
}

sanitized_suite() {
  wait "$sanitized_build" || {
    cat build/asan-ubsan.log
    return 1
  }
  ctest --preset asan-ubsan --parallel "$JOBS" -LE 'tree|full'
}

# Sockets, disks, exchanges' frames and configuration files.
sanitized_readers() {
  local -a tests=(net_tests store_tests venues_tests bybit_tests okx_tests binance_tests conf_tests)
  configure asan-ubsan && cmake --build --preset asan-ubsan --parallel "$JOBS" --target "${tests[@]}" &&
    ctest --preset asan-ubsan --parallel "$JOBS" -R "^($(IFS='|' && echo "${tests[*]}"))\$"
}

# Many tests wait more than they compute, so the linters run beside them, on what they leave of the cores. They yield to
# the sanitized build too, since tests wait for that one.
start_linters() {
  (chrt --idle 0 python3 scripts/lint.py && chrt --idle 0 python3 scripts/lint_test.py) >build/lint.log 2>&1 &
  linters=$!
}

await_linters() {
  wait "$linters" && return
  headline "FAILED: linters"
  cat build/lint.log
  return 1
}

has_libfuzzer() {
  local probe='extern "C" int LLVMFuzzerTestOneInput(const unsigned char*, unsigned long) { return 0; }'
  command -v clang++ >/dev/null &&
    clang++ -fsanitize=fuzzer,address -x c++ - -o build/libfuzzer-probe 2>/dev/null <<<"$probe"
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
  nice -n 19 ninja -C build/fuzz -j "$JOBS" "${targets[@]}"
}

fuzz_all() {
  wait "$fuzz_build" || {
    cat build/fuzz.log
    return 1
  }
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
  python3 tests/supervisors/otp/otp_diff.py --check "$OTP_SCRIPTS" --program build/release/bin/sup-trace \
    --save build/otp-differs
}

full_steps() {
  ! has_libfuzzer || start_fuzz_build
  step "sanitizers: build and tests with address,undefined" sanitized_suite
  if [[ -n $fuzz_build ]]; then
    step "fuzzing: $FUZZ_SECONDS s a target" fuzz_all
  else
    headline "fuzzing: skipped, there is no clang with libFuzzer here"
  fi
}

main() {
  local full=no ci=no
  case "${1:-}" in
    "") scripts/setup.sh --test ;;
    --ci)
      ci=yes
      scripts/setup.sh --full
      ;;
    --full)
      full=yes
      scripts/setup.sh --full
      ;;
    *)
      printf 'usage: scripts/test.sh [--ci | --full]\n' >&2
      exit 2
      ;;
  esac
  mkdir -p build
  [[ $ci == no ]] || step "sanitizers: what reads outside bytes" sanitized_readers

  headline "release: build"
  local -a strict=()
  [[ $full == no && $ci == no ]] || strict=(-DCAFNODE_WERROR=ON)
  build release ${strict[@]+"${strict[@]}"}
  if [[ $full == yes ]] && command -v erl >/dev/null && command -v erlc >/dev/null; then
    step "OTP: $OTP_SCRIPTS random scripts on its supervisor and on ours" held_against_otp
  fi
  # It times clicks, so it runs before the work in the background begins.
  [[ $full == no ]] || step "the page at scale" ctest --preset release --no-tests=ignore -R '^page_at_scale$'
  headline "release: tests"
  local -a left_out=(-E '^page_at_scale$')
  [[ $full == yes ]] || left_out=(-LE full)
  [[ $full == no && $ci == no ]] || start_linters
  [[ $full == no ]] || start_sanitized_build
  local status=0
  ctest --preset release --parallel "$JOBS" ${left_out[@]+"${left_out[@]}"} || status=$?
  [[ $status -eq 0 ]] || failed+=("release: tests")
  [[ $full == no ]] || full_steps
  [[ -z $linters ]] || await_linters || failed+=(linters)
  [[ ${#failed[@]} -eq 0 ]] || printf 'FAILED: %s\n' "${failed[@]}"
  [[ $status -eq 0 ]] || return $status
  [[ ${#failed[@]} -eq 0 ]]
}

main "$@"
