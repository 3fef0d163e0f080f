# shellcheck shell=bash
# The parts of `scripts/test.sh --full`, and the tests of each. Read by test.sh and by checks/parts.sh.
#
# Each part builds what it needs. The builds are parts too, so that none is long even without a compiler cache.
# shellcheck disable=SC2034 # used by the scripts that read this file
PARTS=(
  "build-programs:the programs of the release build"
  "build-tests:the rest of the release build"
  "quick:the tests that are not labelled full"
  "extended:the long cases of the quick tests, and the exchanges' public clients"
  "linters:clang-tidy and the others, and whether they can fail"
  "headers:each header compiles alone"
  "otp:random supervision scripts on OTP's supervisor and on ours"
  "node-sweeps:simulation runs of single nodes, membership and consensus"
  "pool-sweeps:simulation runs of pools"
  "mutants:each mutant is caught"
  "scripts:chaos scripts on real processes"
  "venues:each exchange's conformance, hedges, proxies and bans"
  "etcd:real nodes on real etcd members"
  "benchmarks:a short run of each benchmark, and the page at scale"
  "cluster:all other long tests: pools, backups, upgrades, deployment"
  "build-sanitized-node:caf-node with the address and undefined-behaviour sanitizers"
  "build-sanitized-programs:the other programs with sanitizers"
  "build-sanitized-tests:the rest of the build with sanitizers"
  "sanitized-units:the unit tests with sanitizers"
  "sanitized-e2e:the quick tests of real processes with sanitizers"
  "sanitized-others:the other quick tests with sanitizers, most of them simulation runs"
  "sanitized-extended:the part extended with sanitizers"
  "threads:strategies and pools on nodes with the thread sanitizer"
  "fuzzers:each fuzz target for 30 s"
)

# shellcheck source=scripts/estimate.sh
source "$(dirname "${BASH_SOURCE[0]}")/estimate.sh"

# Sets `preset`, and `selection` to ctest's options. Fails for a part that has no tests of ctest.
select_tests() {
  local mutants='mutants$' pools='pool|hedge|etcd|spare' headers='^tree\.' etcd='^etcd_'
  local scripts='^script_|^chaos_|^remote_chaos|^run_smoke$' benchmarks='_bench$|^page_at_scale$'
  local venues='^conformance_|^exchange_check|^four_exchanges|^hedges_|^egress_|^address_ban|^market_'
  local -a simulated=(-L '^full$' -L '^chaos$') real=(-L '^full$' -LE '^(chaos|extended)$')
  preset=release
  [[ $1 != sanitized-* ]] || preset=asan-ubsan
  case $1 in
    # A test of real processes takes a fifth of a core. `core` is no part: it is the plain test.sh, and within `quick`.
    quick) selection=(-LE '^full$' --parallel $((2 * $(usable_cores)))) ;;
    core) select_tests quick && selection+=(-L '^(unit|core)$') ;;
    extended | sanitized-extended) selection=(-L '^extended$') ;;
    node-sweeps) selection=("${simulated[@]}" -E "$mutants|$pools") ;;
    pool-sweeps) selection=("${simulated[@]}" -R "$pools" -E "$mutants") ;;
    mutants) selection=("${simulated[@]}" -R "$mutants") ;;
    headers) selection=("${real[@]}" -R "$headers") ;;
    scripts) selection=("${real[@]}" -R "$scripts" -E "$benchmarks") ;;
    venues) selection=("${real[@]}" -R "$venues" -E "$benchmarks") ;;
    etcd) selection=("${real[@]}" -R "$etcd" -E "$benchmarks") ;;
    benchmarks) selection=("${real[@]}" -R "$benchmarks") ;;
    cluster) selection=("${real[@]}" -E "$headers|$scripts|$venues|$etcd|$benchmarks") ;;
    sanitized-units) selection=(-L '^unit$' -LE '^(tree|full)$') ;;
    sanitized-e2e) selection=(-L '^e2e$' -LE '^(tree|full|unit)$') ;;
    sanitized-others) selection=(-LE '^(tree|full|unit|e2e)$') ;;
    *) return 1 ;;
  esac
}
