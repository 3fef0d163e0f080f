list(APPEND daemon_sources backup_service.cpp backup_source.cpp)
