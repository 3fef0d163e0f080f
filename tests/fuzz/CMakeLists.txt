# libFuzzer targets; built by the root with CAFNODE_FUZZ=ON and clang. Each takes its seeds as a folder argument:
#   build/fuzz/bin/config_fuzz -max_total_time=60 build/fuzz/corpus/config tests/conf/bad conf
cafnode_fuzz(config_fuzz SOURCES config_fuzz.cpp DEPS cafnode::conf)
if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/decode_fuzz.cpp")
  cafnode_fuzz(decode_fuzz SOURCES decode_fuzz.cpp DEPS cafnode::venues)
endif()
cafnode_fuzz(bybit_fuzz SOURCES bybit_fuzz.cpp DEPS cafnode::venues)
cafnode_fuzz(okx_fuzz SOURCES okx_fuzz.cpp DEPS cafnode::venues)
cafnode_fuzz(binance_fuzz SOURCES binance_fuzz.cpp DEPS cafnode::venues)
cafnode_fuzz(store_fuzz SOURCES store_fuzz.cpp DEPS cafnode::chaos_disk)
cafnode_fuzz(cluster_fuzz SOURCES cluster_fuzz.cpp DEPS cafnode::beats cafnode::members)
cafnode_fuzz(consensus_fuzz SOURCES consensus_fuzz.cpp DEPS cafnode::consensus)
cafnode_fuzz(etcd_fuzz SOURCES etcd_fuzz.cpp DEPS cafnode::etcd_gateway cafnode::etcd_log)

# The gateway's readers by their sources: its library would bring the whole node into this build.
if(CAFNODE_FUZZ)
  set(readers actors/risk/position_book.cpp actors/risk/rule_book.cpp control/json_writer.cpp control/request_text.cpp
    control/params.cpp gateway/rpc/credentials.cpp gateway/rpc/request.cpp gateway/rpc/plain_request.cpp
    actors/risk/outside_rules.cpp
    gateway/shadow/http_input.cpp runtime/net/http_target.cpp runtime/net/signing.cpp runtime/observe/timestamp.cpp)
  list(TRANSFORM readers PREPEND "${PROJECT_SOURCE_DIR}/")
  add_library(gateway_readers STATIC ${readers})
  target_link_libraries(gateway_readers PUBLIC cafnode::base cafnode::exact_json PRIVATE OpenSSL::Crypto fmt::fmt)
endif()
cafnode_fuzz(rpc_fuzz SOURCES rpc_fuzz.cpp DEPS gateway_readers)
cafnode_fuzz(shadow_fuzz SOURCES shadow_fuzz.cpp DEPS gateway_readers)
cafnode_fuzz(proxy_fuzz SOURCES proxy_fuzz.cpp DEPS cafnode::net)
cafnode_fuzz(websocket_fuzz SOURCES websocket_fuzz.cpp DEPS cafnode::net Boost::headers)
