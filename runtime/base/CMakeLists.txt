cafnode_module(base INSTALL supervision
  HEADERS backoff.hpp bounded_queue.hpp decimal.hpp descriptor.hpp disk_pace.hpp fifo.hpp invariant.hpp json_text.hpp
          points.hpp record_codec.hpp result.hpp rng.hpp secret.hpp standard_output.hpp time.hpp token_bucket.hpp
          lease.hpp numeric.hpp spelling.hpp turn_order.hpp wiped_text.hpp
          mount_table.hpp resource_limits.hpp volumes.hpp shell_command.hpp deferred_work.hpp
          envelope.hpp level.hpp numeric_text.hpp plain_text.hpp idle_work.hpp symbol_text.hpp
          built_in_place.hpp actor_names.hpp mirror_map.hpp spare_objects.hpp stored_fields.hpp guarded.hpp
          shared_map.hpp
  SOURCES mount_table.cpp resource_limits.cpp volumes.cpp shell_command.cpp
          backoff.cpp decimal.cpp disk_pace.cpp invariant.cpp json_text.cpp points.cpp record_codec.cpp secret.cpp
          numeric.cpp spelling.cpp standard_output.cpp token_bucket.cpp turn_order.cpp deferred_work.cpp
          numeric_text.cpp idle_work.cpp actor_names.cpp)
