# What a run of a script left, and how it is told.
cafnode_module(chaos_report
  HEADERS html_page.hpp html_parts.hpp html_style.hpp journal.hpp journal_fields.hpp junit.hpp markup.hpp
          record_words.hpp report_files.hpp run_record.hpp run_story.hpp run_teller.hpp run_tree.hpp strip_rows.hpp
          time_axis.hpp timeline.hpp recovery_table.hpp
  SOURCES html_page.cpp html_story.cpp html_style.cpp html_tables.cpp journal_reader.cpp journal_writer.cpp junit.cpp
          markup.cpp record_words.cpp report_files.cpp run_record.cpp run_story.cpp run_teller.cpp run_tree.cpp
          strip_rows.cpp time_axis.cpp timeline.cpp recovery_table.cpp
  DEPS cafnode::base cafnode::chaos_plan cafnode::terminal
  PRIVATE_DEPS fmt::fmt Boost::json)
