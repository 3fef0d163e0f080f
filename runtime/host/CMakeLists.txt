cafnode_module(host
  HEADERS
    actor_host.hpp clock.hpp io_engine.hpp io_timers.hpp io_unit.hpp last_words.hpp process_files.hpp signals.hpp
    thread_rehearsal.hpp timed_signals.hpp child_processes.hpp step_meter.hpp
  SOURCES
    actor_host.cpp clock.cpp io_engine.cpp io_timers.cpp io_unit.cpp last_words.cpp process_files.cpp signals.cpp
    thread_rehearsal.cpp timed_signals.cpp child_processes.cpp
  DEPS cafnode::process Boost::headers)
