cafnode_module(observe
  HEADERS event.hpp event_log.hpp event_member.hpp field.hpp line_file.hpp log.hpp log_line.hpp metric_names.hpp
          metrics.hpp process_metrics.hpp stored_events.hpp storm_limit.hpp timestamp.hpp event_of.hpp
  SOURCES event.cpp event_log.cpp field.cpp line_file.cpp log.cpp log_line.cpp metric_names.cpp metrics.cpp
          process_metrics.cpp stored_events.cpp storm_limit.cpp timestamp.cpp
          "${CAFNODE_GENERATED}/runtime/observe/generated/event_fields.cpp"
  DEPS cafnode::base
  PRIVATE_DEPS cafnode::api_structs fmt::fmt spdlog::spdlog prometheus-cpp::core)
