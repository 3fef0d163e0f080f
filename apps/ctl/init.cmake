# `init`: the files of `cluster init` for one node, and then `exchange check`.
cafnode_module(testnet_init
  HEADERS init/command.hpp
  SOURCES init/command.cpp
  DEPS cafnode::exchange_check
  PRIVATE_DEPS fmt::fmt)
