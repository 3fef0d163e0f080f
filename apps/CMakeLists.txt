add_subdirectory(etcd)
add_subdirectory(ctl)
add_subdirectory(node)
add_subdirectory(trace)
