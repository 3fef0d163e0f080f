# What lines carry, whatever they are made of: CAF's actors, and frames beside them.
cafnode_module(links
  HEADERS actor_link.hpp broker_loop.hpp line.hpp line_scribe.hpp link_desk.hpp parcel.hpp side_stream.hpp
  SOURCES actor_link.cpp broker_loop.cpp line_scribe.cpp side_stream.cpp
  DEPS cafnode::beats cafnode::members cafnode::process CAF::io)

# Lines over TCP.
cafnode_module(tcp_links
  HEADERS line_session.hpp opening.hpp partition.hpp seed_lookup.hpp socket_line.hpp tcp_desk.hpp
  SOURCES line_session.cpp opening.cpp partition.cpp seed_lookup.cpp socket_line.cpp tcp_desk.cpp
  DEPS cafnode::members cafnode::identity cafnode::net cafnode::observe Boost::headers
  PRIVATE_DEPS OpenSSL::SSL OpenSSL::Crypto)
