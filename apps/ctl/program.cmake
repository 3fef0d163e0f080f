# `cafctl program`. Its runner logs in as a strategy does.
cafnode_module(program_runner PRECOMPILED net
  HEADERS program/guarded_process.hpp program/output_tail.hpp program/runner.hpp
  SOURCES program/guarded_process.cpp program/output_tail.cpp program/runner.cpp
  DEPS cafnode::base cafnode::client cafnode::terminal fmt::fmt
  PRIVATE_DEPS OpenSSL::Crypto)

list(APPEND ctl_headers program/program_commands.hpp)
list(APPEND ctl_sources program/program_commands.cpp)
list(APPEND ctl_deps cafnode::program_runner)
list(APPEND cafctl_sources program/program_line.cpp)
