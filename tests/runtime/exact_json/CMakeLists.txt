cafnode_test(exact_json_tests SOURCES value_test.cpp DEPS cafnode::exact_json LABELS unit)
