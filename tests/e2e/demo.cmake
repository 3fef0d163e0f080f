add_test(NAME service COMMAND ${Python3_EXECUTABLE} "${CMAKE_CURRENT_SOURCE_DIR}/service.py"
                              --bin $<TARGET_FILE_DIR:caf-node>)
set_tests_properties(service PROPERTIES LABELS e2e TIMEOUT 120)

set(guides ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/guides.py" $<TARGET_FILE_DIR:caf-node>)
add_test(NAME guides_examples COMMAND ${guides} examples)
set_tests_properties(guides_examples PROPERTIES LABELS e2e TIMEOUT 60)
add_test(NAME guides COMMAND ${guides})
set_tests_properties(guides PROPERTIES LABELS "e2e;full" TIMEOUT 1800 RUN_SERIAL TRUE) # it takes the usual ports

cafnode_script_test(local_trial ${Python3_EXECUTABLE}
  EXTENDED a_region_twice_and_a_fourth_node the_simulator_comes_back two_users_have_two_trials
           each_venue_has_a_trial)
# cafctl without an address would also find the nodes of other tests.
set_tests_properties(local_trial local_trial_extended PROPERTIES RUN_SERIAL TRUE)
