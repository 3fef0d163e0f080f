# Runs a supervision script in virtual time and gives its trace, for sup-trace and for the tests.
cafnode_module(trace COLD PRECOMPILED node
  HEADERS runner.hpp script.hpp
  SOURCES runner.cpp script.cpp
  DEPS cafnode::base cafnode::supervision
  PRIVATE_DEPS cafnode::process cafnode::virtual_time Boost::json fmt::fmt)

cafnode_program(sup-trace COLD INSTALL node
  SOURCES main.cpp
  DEPS cafnode::trace fmt::fmt)
