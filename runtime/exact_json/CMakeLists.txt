cafnode_module(exact_json
  HEADERS value.hpp
  SOURCES parse.cpp value.cpp
  DEPS cafnode::base
  PRIVATE_DEPS Boost::json)
