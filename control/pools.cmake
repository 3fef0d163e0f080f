list(APPEND control_headers push/pool_planner.hpp push/pool_updater.hpp)
list(APPEND control_sources push/pool_planner.cpp push/pool_updater.cpp)
