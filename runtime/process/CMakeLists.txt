cafnode_module(process INSTALL supervision PRECOMPILED caf
  HEADERS ask.hpp control.hpp dead_letters.hpp end_watch.hpp fence.hpp home.hpp interference.hpp
          mail_lane.hpp mailbox.hpp message_fields.hpp messages.hpp name_registry.hpp process_base.hpp process_parts.hpp
          quiet_scheduler.hpp reason.hpp services.hpp spawn.hpp system_config.hpp tell.hpp timer.hpp
          timer_queue.hpp timer_source.hpp timer_table.hpp timer_thread.hpp type_names.hpp
  SOURCES control.cpp dead_letters.cpp end_watch.cpp fence.cpp home.cpp interference.cpp mail_lane.cpp mailbox.cpp
          name_registry.cpp process_ask.cpp process_base.cpp process_watch.cpp quiet_scheduler.cpp reason.cpp
          services.cpp spawn.cpp system_config.cpp tell.cpp timer.cpp timer_queue.cpp timer_thread.cpp type_names.cpp
  DEPS cafnode::base CAF::core Threads::Threads)
