list(APPEND control_sources backup/backup_routes.cpp)
