# A model of etcd, with its faults.
cafnode_module(chaos_etcd
  HEADERS etcd_store.hpp virtual_etcd.hpp
  SOURCES etcd_store.cpp virtual_etcd.cpp
  DEPS cafnode::base cafnode::sim_virtual)
