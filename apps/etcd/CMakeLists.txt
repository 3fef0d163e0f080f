# From the configuration to a client of etcd, for the node and for cafctl.
cafnode_module(etcd_access COLD
  HEADERS etcd_access.hpp
  SOURCES etcd_access.cpp
  DEPS cafnode::conf cafnode::etcd_gateway)
