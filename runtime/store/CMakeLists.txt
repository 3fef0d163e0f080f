# Durable things: records kept in order through crashes. Pure but for disk_* and open_journal.
cafnode_module(store
  HEADERS crc32c.hpp disk_file.hpp disk_folder.hpp fault.hpp file_head.hpp files.hpp found_log.hpp frame.hpp
          frame_reader.hpp journal.hpp log_journal.hpp numbers.hpp open_journal.hpp segment.hpp segment_log.hpp
          snapshot.hpp backup_file.hpp sync_counter.hpp state_folder.hpp
  SOURCES crc32c.cpp disk_file.cpp disk_folder.cpp fault.cpp file_head.cpp found_log.cpp frame.cpp frame_reader.cpp
          log_journal.cpp open_journal.cpp segment.cpp segment_log.cpp snapshot.cpp backup_file.cpp sync_counter.cpp
          state_folder.cpp
  DEPS cafnode::base)
