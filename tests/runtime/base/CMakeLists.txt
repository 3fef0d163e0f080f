cafnode_test(base_tests
  SOURCES backoff_test.cpp bounded_queue_test.cpp decimal_test.cpp json_text_test.cpp record_codec_test.cpp
          envelope_test.cpp numeric_test.cpp result_test.cpp rng_test.cpp
          secret_test.cpp standard_output_test.cpp time_test.cpp token_bucket_test.cpp
          turn_order_test.cpp mirror_map_test.cpp shared_map_test.cpp
          resource_limits_test.cpp volumes_test.cpp deferred_work_test.cpp
  DEPS cafnode::base LABELS unit)
