# The file and its rows, without the trading state: cafctl restores backups with it.
cafnode_module(history_store COLD
  HEADERS backup_pages.hpp batch.hpp gaps.hpp page_json.hpp rows.hpp shared_file.hpp store.hpp tables.hpp
  SOURCES backup_pages.cpp batch.cpp gaps.cpp page_json.cpp shared_file.cpp store.cpp tables.cpp
  DEPS cafnode::base cafnode::config_store fmt::fmt)

cafnode_module(history COLD
  HEADERS collector.hpp day_profits.hpp gap_filler.hpp recorder.hpp
    mapping_guard.hpp service.hpp
    disk_room.hpp retention.hpp span_tracker.hpp
  SOURCES collector.cpp day_profits.cpp gap_filler.cpp recorder.cpp
    mapping_guard.cpp service.cpp
    retention.cpp span_tracker.cpp
  DEPS cafnode::history_store cafnode::orders cafnode::risk
  PRIVATE_DEPS fmt::fmt)
