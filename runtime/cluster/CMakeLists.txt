add_subdirectory(members)
add_subdirectory(beats)
add_subdirectory(links)
add_subdirectory(etcd)
add_subdirectory(master)

# The agent of a node: the same in a real one and in a simulated one.
cafnode_module(agent
  HEADERS agent_inputs.hpp agent_messages.hpp agent_parcels.hpp agent_tree.hpp cluster_board.hpp node_agent.hpp
          node_link.hpp question_relay.hpp remote_name.hpp
  SOURCES agent_tree.cpp node_agent.cpp node_agent_errands.cpp question_relay.cpp remote_name.cpp
  POINTS node_link.cpp
  # A test links another in its place.
  APART node_agent.cpp
  DEPS cafnode::links cafnode::master cafnode::observe cafnode::supervision)

cafnode_module(cluster
  HEADERS node_ports.hpp
  SOURCES node_ports.cpp
  DEPS cafnode::agent cafnode::host cafnode::tcp_links)
