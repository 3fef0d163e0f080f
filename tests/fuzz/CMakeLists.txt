# libFuzzer targets; built by the root with CAFNODE_FUZZ=ON and clang. Each takes its seeds as a folder argument:
#   build/fuzz/bin/config_fuzz -max_total_time=60 build/fuzz/corpus/config tests/conf/bad conf
cafnode_fuzz(config_fuzz SOURCES config_fuzz.cpp DEPS cafnode::conf)
if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/decode_fuzz.cpp")
  cafnode_fuzz(decode_fuzz SOURCES decode_fuzz.cpp DEPS cafnode::venues)
endif()
cafnode_fuzz(store_fuzz SOURCES store_fuzz.cpp DEPS cafnode::chaos_disk)
cafnode_fuzz(cluster_fuzz SOURCES cluster_fuzz.cpp DEPS cafnode::beats cafnode::members)
cafnode_fuzz(consensus_fuzz SOURCES consensus_fuzz.cpp DEPS cafnode::consensus)
