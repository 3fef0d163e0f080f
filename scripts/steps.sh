# shellcheck shell=bash
# Configuring, compiling and testing, for build.sh and test.sh. Paths start at the project's root.
# shellcheck disable=SC1091 # each is checked by itself
source scripts/progress.sh && source scripts/estimate.sh

NINJA_PROGRESS='^\[[0-9]+/[0-9]+\] '
CTEST_PROGRESS='^ *[0-9]+/[0-9]+ Test +#[0-9]+: '

# CI keeps the code free of this compiler's warnings. With CI's flags from the start, --ci compiles nothing again.
has_ci_compiler() {
  [[ -z ${CXX:-}${CXXFLAGS:-} && $HOSTTYPE == x86_64 && $(c++ -dumpfullversion 2>&1) == 16.2.* ]]
}

is_configured() { [[ -f build/$1/build.ninja && ! -f build/$1/configuring ]]; }

# configure PRESET [OPTION...]
configure() {
  if [[ $1 == release && ! -f build/release/CMakeCache.txt ]] && has_ci_compiler; then
    set -- "$@" -DCAFNODE_WERROR=ON
  fi
  mkdir -p "build/$1"
  touch "build/$1/configuring"
  with_log_on_failure configuring "build/configure-$1.log" '^-- ' cmake --preset "$@" && rm "build/$1/configuring"
}

# compile PRESET [TARGET...]: prints warnings and errors in full.
compile() {
  local log=build/compile-$1.log status=0
  NINJA_STATUS='[%f/%t] last finished: ' with_progress building "$log" "$NINJA_PROGRESS" \
    cmake --build --preset "$1" ${2:+--target "${@:2}"} || status=$?
  grep -avE "$NINJA_PROGRESS|^ninja: no work|^-- |^\$" "$log" >&2 || true
  return $status
}

print_test_summary() { sed -n '/^[0-9]*% tests passed/,$p' "build/tests-$1.log"; }

# A test that skips itself names the reason in its last line.
print_skip_reasons() {
  local name
  sed -nE "s|$CTEST_PROGRESS([^ ]+) .*\*Skipped.*|\1|p" "build/tests-$1.log" | while read -r name; do
    awk -v name="$name" '
      $2 == "Test:" { is_wanted = $3 == name }
      is_wanted && sub(/<end of output>$/, "") { if (NF) last = $0; exit }
      NF { last = $0 }
      END { sub(/^skipped: /, "", last); sub(/^-+$/, "it gave no reason", last); print "skipped " name ": " last }
    ' "build/$1/Testing/Temporary/LastTest.log"
  done
}

# run_tests PRESET CTEST_OPTION...: prints the output of failed tests, why tests were skipped, and ctest's summary.
run_tests() {
  local log=build/tests-$1.log status=0
  rm -f "$log.inputs" # they belong to the log that this run replaces
  [[ -z ${test_inputs:-} ]] || { : >"$log" && echo "$test_inputs" >"$log.inputs"; }
  with_progress testing "$log" "$CTEST_PROGRESS" ctest --preset "$1" --parallel "$(usable_cores)" "${@:2}" || status=$?
  [[ $status -gt 128 ]] || rm -f "$log.inputs"
  sed -E "/^[0-9]+% tests passed/,\$d; /^ +Start +[0-9]+: /d; \,$CTEST_PROGRESS.*( Passed|\*Skipped) ,d" "$log"
  print_skip_reasons "$1"
  print_test_summary "$1"
  return $status
}

# Changes with any source, built program, installed package or variable of ours.
digest_of_test_inputs() {
  {
    find . \( -path ./build -o -path ./var -o -name .git -o -name .cache -o -name node_modules -o -name __pycache__ \) \
      -prune -o -type f -printf '%p %s %T@\n'
    find "build/$1"/{bin,lib,tests} -maxdepth 1 -type f -executable -printf '%p %s %T@\n' || true
    stat -c %y /var/lib/dpkg/status || true
    env | grep -E '^(CAF|PATH=)'
  } 2>/dev/null | sort | sha256sum
}

# As run_tests, but without the tests that interrupted runs have passed on the same inputs.
# ctest's own -F would leave out the tests that failed, too.
resume_tests() {
  local log=build/tests-$1.log test_inputs
  test_inputs=$(digest_of_test_inputs "$1")
  if [[ -f $log && -f $log.inputs && $(<"$log.inputs") == "$test_inputs" ]]; then
    sed -nE "s|$CTEST_PROGRESS([^ ]+) \.* +Passed .*|\1|p" "$log" >>"$log.passed"
  else
    : >"$log.passed"
  fi
  if [[ -s $log.passed ]]; then
    printf 'Tests that passed before the interruption, and do not run again: %s\n' "$(sort -u "$log.passed" | wc -l)"
    set -- "$@" -E "^($(sed 's/[.+]/[&]/g' "$log.passed" | paste -sd '|'))\$" --no-tests=ignore
  fi
  run_tests "$@"
}
