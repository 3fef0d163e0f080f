add_subdirectory(members)
add_subdirectory(beats)
add_subdirectory(links)
add_subdirectory(etcd)
add_subdirectory(master)

# The agent of a node: the same in a real one and in a simulated one.
cafnode_module(agent PRECOMPILED caf
  HEADERS agent_inputs.hpp agent_messages.hpp agent_parcels.hpp agent_tree.hpp cluster_board.hpp node_agent.hpp
          node_link.hpp question_relay.hpp remote_name.hpp
  SOURCES agent_tree.cpp node_agent.cpp node_agent_errands.cpp question_relay.cpp remote_name.cpp
  POINTS node_link.cpp
  DEPS cafnode::links cafnode::master cafnode::observe cafnode::supervision)
set_source_files_properties(node_agent.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON) # a test links another in its place

cafnode_module(cluster PRECOMPILED caf
  HEADERS node_ports.hpp
  SOURCES node_ports.cpp
  DEPS cafnode::agent cafnode::host cafnode::tcp_links)
