# Who is in a cluster, and how each node is: pure.
cafnode_module(members
  HEADERS beats/beat_figures.hpp cluster_board.hpp members/greeting.hpp members/member.hpp members/membership.hpp
  SOURCES members/greeting.cpp
  POINTS members/membership.cpp
  DEPS cafnode::base)

# Heartbeats: who falls silent. Knows no actors.
cafnode_module(beats
  HEADERS beats/beat.hpp beats/beat_port.hpp beats/beat_role.hpp beats/beat_seal.hpp beats/beat_table.hpp
          beats/beat_thread.hpp beats/silence.hpp beats/urgent_mutex.hpp
  SOURCES beats/beat.cpp beats/beat_port.cpp beats/beat_seal.cpp beats/beat_table.cpp beats/beat_thread.cpp
          beats/silence.cpp
  DEPS cafnode::members Threads::Threads
  PRIVATE_DEPS OpenSSL::Crypto)

# How nodes reach each other: links that carry actors.
cafnode_module(cluster PRECOMPILED caf
  HEADERS links/actor_link.hpp links/actor_wire.hpp agent_messages.hpp links/link_desk.hpp links/link_socket.hpp
          node_agent.hpp links/opening.hpp
          parcel.hpp links/tls_wire.hpp
  SOURCES links/actor_link.cpp links/link_desk.cpp links/link_socket.cpp node_agent.cpp links/opening.cpp
          links/tls_wire.cpp
  DEPS cafnode::beats cafnode::members cafnode::identity cafnode::net cafnode::observe cafnode::process CAF::io
       Boost::headers
  PRIVATE_DEPS OpenSSL::SSL OpenSSL::Crypto)
