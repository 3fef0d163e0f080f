# What the benchmarks themselves promise: a short run of real supervisors in real time, without OTP.
set(bench_sources contest contestant order_exchange order_wire processor report scratch_folder sim_bench stub_exchange
  supervise_bare supervise_bed supervise_bench supervise_otp supervise_ours wire_socket)
list(TRANSFORM bench_sources PREPEND "${PROJECT_SOURCE_DIR}/bench/")
list(TRANSFORM bench_sources APPEND ".cpp")
cafnode_test(bench_tests PRECOMPILED node
  SOURCES contest_test.cpp contestant_test.cpp report_test.cpp sim_bench_test.cpp stub_exchange_test.cpp
          supervise_bench_test.cpp ${bench_sources}
  DEPS cafnode::chaos_group cafnode::chaos_run cafnode::host cafnode::supervision fmt::fmt OpenSSL::SSL
  LABELS bench TIMEOUT 120)

if(NOT CAFNODE_SANITIZE) # there caf-bench is not built
  set(bench_program ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/bench_program.py" $<TARGET_FILE:caf-bench>)
  add_test(NAME bench_program COMMAND ${bench_program} -k test_frames -k test_an_interrupted_run)
  add_test(NAME bench_program_all COMMAND ${bench_program})
  set_tests_properties(bench_program bench_program_all PROPERTIES LABELS bench TIMEOUT 300)
  cafnode_extended(bench_program_all)

  add_test(NAME every_case_bench WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}"
           COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/every_case.py" $<TARGET_FILE:caf-bench>)
  set_tests_properties(every_case_bench PROPERTIES LABELS "bench;full" TIMEOUT 3600 RUN_SERIAL TRUE)

  set(other_build "")
  if(NOT "${CMAKE_BUILD_TYPE} ${CMAKE_UNITY_BUILD} ${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}"
     MATCHES "^Release ON GNU 16" OR NOT CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
    set(other_build --other-build)
  endif()
  add_test(NAME counts COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/counts_test.py"
                               $<TARGET_FILE:caf-bench> ${other_build})
  set_tests_properties(counts PROPERTIES LABELS bench TIMEOUT 300 SKIP_RETURN_CODE 77 RUN_SERIAL TRUE)
endif()
