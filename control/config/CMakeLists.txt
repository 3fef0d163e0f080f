# The versions of the configuration: a module of its own, without actors.
cafnode_module(config_store COLD
  HEADERS config_store.hpp chaos_versions.hpp config_version.hpp sqlite_config_store.hpp sqlite_file.hpp store_files.hpp
          saved_config.hpp store_folder.hpp version_rules.hpp
  SOURCES config_version.cpp memory_config_store.cpp sqlite_config_store.cpp sqlite_file.cpp store_folder.cpp
          saved_config.cpp version_rules.cpp
  DEPS cafnode::base
  PRIVATE_DEPS cafnode::stored_config OpenSSL::Crypto SQLite3::SQLite3 fmt::fmt)
