# `exchange check`: a venue's own machine, without the actor runtime.
cafnode_module(exchange_check
  HEADERS check/assessment.hpp check/blocking_connection.hpp check/book_check.hpp check/check_session.hpp
          check/command.hpp check/io_machine_runner.hpp check/order_tracker.hpp check/procedure.hpp check/target.hpp
          check/stop_check.hpp check/timer_check.hpp check/trade_check.hpp
  SOURCES check/assessment.cpp check/blocking_connection.cpp check/book_check.cpp check/check_session.cpp
          check/command.cpp check/io_machine_runner.cpp check/order_tracker.cpp check/procedure.cpp check/target.cpp
          check/stop_check.cpp check/timer_check.cpp check/trade_check.cpp
  DEPS cafnode::machine_runner cafnode::orders cafnode::setup
  PRIVATE_DEPS cafnode::egress_core cafnode::risk fmt::fmt)
list(APPEND cafctl_sources exchange_line.cpp)
