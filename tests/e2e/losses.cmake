cafnode_script_test(losses ${CAFNODE_CLIENT_PYTHON}
  EXTENDED profit_agrees_on_the_other_markets a_flatten_says_what_is_left a_flatten_needs_market_data
    a_restarted_node_flattens_a_key_that_had_a_lease a_cluster_flattens_once_and_keeps_it_for_a_majority
    a_flatten_outlives_its_node a_position_that_was_set_has_no_cost a_direct_pool_is_flattened_at_its_loss_limit
    a_liquidation_counts_at_its_price a_liquidation_before_the_first_start_is_not_told an_operator_closes_for_a_key
    the_history_of_a_stop_has_its_triggers an_automatic_flatten_follows_the_market
    a_liquidated_key_takes_nothing_from_the_next a_flatten_asks_the_exchange_before_it_cancels_a_stop
    a_loss_limit_outlives_its_prices_and_its_nodes)
cafnode_script_test(limit_meanings ${CAFNODE_CLIENT_PYTHON})
cafnode_script_test(account_identity ${CAFNODE_CLIENT_PYTHON} EXTENDED nor_does_one_whose_id_is_late)
cafnode_script_test(bookings ${CAFNODE_CLIENT_PYTHON} EXTENDED an_unknown_booking_is_no_zero)
cafnode_script_test(trade_check ${CAFNODE_CLIENT_PYTHON}
  EXTENDED its_figures_agree_at_the_others a_lost_connection_leaves_no_position)
cafnode_script_test(protection ${CAFNODE_CLIENT_PYTHON}
  EXTENDED a_stop_shrinks_on_the_other_exchanges a_cluster_closes_an_earlier_holding
    a_node_without_a_majority_closes_the_account a_stop_follows_on_the_other_exchanges
    a_moved_stop_needs_no_majority_once_the_old_one_is_gone)
cafnode_script_test(unreached_orders ${CAFNODE_CLIENT_PYTHON}
  EXTENDED another_connection_cancels_on_the_other_exchanges a_former_name_on_the_other_exchanges_and_in_a_cluster
    a_flatten_without_a_master_outlives_its_node a_halt_names_a_node_that_it_has_not_reached
    a_resume_ends_a_flatten_that_the_log_never_had a_stops_cancel_is_stored_before_it_leaves_without_the_log)
add_test(NAME bad_day COMMAND ${CAFNODE_CLIENT_PYTHON} "${CMAKE_CURRENT_SOURCE_DIR}/bad_day.py"
                              --bin $<TARGET_FILE_DIR:caf-node>)
set_tests_properties(bad_day PROPERTIES LABELS "e2e;full" TIMEOUT 400 RUN_SERIAL TRUE) # the demo takes its usual ports
