# Text for people who sit at a terminal: widths, colours, tables, trees, a view that is drawn in place.
cafnode_module(terminal COLD
  HEADERS screen.hpp table.hpp text.hpp
  SOURCES screen.cpp table.cpp text.cpp
  DEPS cafnode::base
  PRIVATE_DEPS fmt::fmt)
