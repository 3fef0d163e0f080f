foreach(part IN ITEMS backup egress history setup check init rotate manual topology program)
  include(${part}.cmake OPTIONAL)
endforeach()

cafnode_module(ctl
  HEADERS client.hpp commands.hpp completion.hpp config_commands.hpp config_offline.hpp config_views.hpp fault.hpp
          find.hpp grammar.hpp instrument_views.hpp last_words.hpp node_views.hpp order_commands.hpp order_views.hpp
          all_nodes.hpp master_commands.hpp master_views.hpp pool_commands.hpp pool_views.hpp output.hpp
          position_views.hpp show.hpp tls_commands.hpp tree.hpp views.hpp words.hpp ui_command.hpp
          strategy_commands.hpp strategy_views.hpp cluster_config_views.hpp rollout_watch.hpp
          cluster_schema.hpp address_list.hpp alarm_commands.hpp failover_command.hpp
          account_views.hpp ${ctl_headers} actor_lookup.hpp received.hpp cluster_upgrade.hpp restart_steps.hpp
  SOURCES chaos_commands.cpp client.cpp commands.cpp completion.cpp config_commands.cpp config_offline.cpp
          config_views.cpp fault.cpp file_offers.cpp fill_commands.cpp find.cpp grammar.cpp
          instrument_commands.cpp
          instrument_views.cpp last_words.cpp node_commands.cpp node_views.cpp order_commands.cpp order_story.cpp
          order_views.cpp output.cpp
          position_commands.cpp position_views.cpp show.cpp tls_commands.cpp tls_inspect.cpp tree.cpp views.cpp
          all_nodes.cpp master_commands.cpp master_views.cpp pool_commands.cpp pool_views.cpp
          cluster_upgrade.cpp restart_steps.cpp failover_command.cpp
    rolling_restart.cpp words.cpp cancel_all_command.cpp ui_command.cpp strategy_commands.cpp strategy_views.cpp
          cluster_config_views.cpp rollout_watch.cpp cluster_schema.cpp address_list.cpp alarm_commands.cpp
          account_views.cpp ${ctl_sources} actor_lookup.cpp received.cpp
  DEPS cafnode::base cafnode::conf cafnode::exact_json cafnode::identity cafnode::net cafnode::terminal Boost::json
       fmt::fmt ${ctl_deps}
  PRIVATE_DEPS cafnode::api_structs)


cafnode_program(cafctl COLD INSTALL node
  SOURCES app_grammar.cpp chaos_line.cpp config_line.cpp instrument_line.cpp line.cpp main.cpp node_line.cpp
          alarm_line.cpp master_line.cpp order_line.cpp
          position_line.cpp tls_line.cpp ui_line.cpp strategy_line.cpp ${cafctl_sources}
  DEPS cafnode::ctl cafnode::exchange_check cafnode::setup cafnode::testnet_init fmt::fmt)
