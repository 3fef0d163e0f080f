cafnode_module(conf COLD
  HEADERS control_check.hpp decoder.hpp diff.hpp document.hpp excerpt.hpp fault.hpp field.hpp fingerprint.hpp
          loader.hpp loopback.hpp
          node_config.hpp scalar.hpp schema.hpp secret_source.hpp
          pool_check.hpp endpoint_url.hpp variables.hpp places.hpp cluster_document.hpp section_merge.hpp
          egress_source.hpp pool_config.hpp
          egress_check.hpp egress_decoder.hpp egress_keys.hpp proxy_check.hpp proxy_ids.hpp proxy_lines.hpp
          hedge_check.hpp hedge_keys.hpp hedge_size.hpp
          proxy_spelling.hpp proxy_url.hpp tuning_keys.hpp venue_check.hpp venue_keys.hpp venue_profile.hpp
          etcd_check.hpp etcd_keys.hpp list_rows.hpp proxy_variables.hpp supervisor_keys.hpp
          assignment.hpp document_edit.hpp settings.hpp secret_values.hpp text_edit.hpp
  SOURCES check.cpp control_check.cpp decoder.cpp describe.cpp diff.cpp document.cpp excerpt.cpp fault.cpp field.cpp
          fingerprint.cpp proxy_variables.cpp
          pool_check.cpp json_schema.cpp loader.cpp loopback.cpp node_config.cpp print.cpp scalar.cpp schema.cpp
          secret_source.cpp source.cpp endpoint_url.cpp variables.cpp places.cpp cluster_document.cpp
          section_merge.cpp egress_check.cpp egress_decoder.cpp egress_keys.cpp egress_source.cpp proxy_check.cpp
          hedge_check.cpp hedge_keys.cpp hedge_size.cpp
          proxy_ids.cpp proxy_lines.cpp proxy_spelling.cpp proxy_url.cpp venue_check.cpp venue_keys.cpp
          venue_profile.cpp tuning_keys.cpp etcd_keys.cpp etcd_check.cpp list_rows.cpp supervisor_keys.cpp
          assignment.cpp document_edit.cpp settings.cpp secret_values.cpp text_edit.cpp
  DEPS cafnode::base
  PRIVATE_DEPS fmt::fmt yaml-cpp)
