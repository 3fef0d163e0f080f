cafnode_test(conf_tests
  SOURCES bad_files_test.cpp control_check_test.cpp diff_test.cpp document_of_key.cpp document_test.cpp
          excerpt_test.cpp fingerprint_test.cpp json_schema_check.cpp json_schema_test.cpp loader_test.cpp
          input_forms_test.cpp overrides_test.cpp ranges_test.cpp scalar_test.cpp schema_test.cpp secret_test.cpp
          places_test.cpp cluster_document_test.cpp egress_config_test.cpp egress_source_test.cpp venue_test.cpp
          okx_binance_test.cpp hedge_test.cpp etcd_check_test.cpp settings_test.cpp
          text_edit_test.cpp secret_values_test.cpp
  DEPS cafnode::conf Boost::json fmt::fmt LABELS unit TIMEOUT 180)
