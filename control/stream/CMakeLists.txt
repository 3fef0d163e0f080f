# Apart from `control`, because every tick passes through it, so it is optimised.
cafnode_module(stream
  HEADERS subscription_hub.hpp
  SOURCES subscription_hub.cpp)
