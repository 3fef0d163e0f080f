# What the benchmarks themselves promise: a short run of real supervisors in real time, without OTP.
set(bench_sources contestant processor report sim_bench supervise_bare supervise_bed supervise_bench
  supervise_otp supervise_ours)
list(TRANSFORM bench_sources PREPEND "${PROJECT_SOURCE_DIR}/bench/")
list(TRANSFORM bench_sources APPEND ".cpp")
cafnode_test(bench_tests PRECOMPILED caf
  SOURCES contestant_test.cpp report_test.cpp sim_bench_test.cpp supervise_bench_test.cpp ${bench_sources}
  DEPS cafnode::chaos_group cafnode::chaos_life cafnode::host cafnode::supervision fmt::fmt LABELS bench TIMEOUT 120)
