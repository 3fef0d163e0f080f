# etcd's JSON gateway as the log's client. Knows no actors.
cafnode_module(etcd_gateway
  HEADERS gateway_client.hpp gateway_json.hpp
  SOURCES gateway_client.cpp gateway_json.cpp
  DEPS cafnode::base cafnode::net
  PRIVATE_DEPS cafnode::exact_json Boost::json OpenSSL::Crypto Threads::Threads fmt::fmt)
