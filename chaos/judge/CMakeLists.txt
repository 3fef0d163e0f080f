# Knows no actor and no node: simulated lives and real processes are judged alike.
cafnode_module(chaos_judge
  HEADERS conduct_rules.hpp subjects.hpp venue_rules.hpp rollback_rules.hpp signal_rules.hpp standby_times.hpp
          bounds.hpp canary.hpp case_file.hpp dangers.hpp earlier.hpp exchange_story.hpp judge.hpp
    labels.hpp order_tale.hpp planted_faults.hpp quiet_times.hpp rules.hpp tables.hpp tally.hpp testimony.hpp
    amount_rules.hpp holders.hpp
  SOURCES bounds.cpp conduct_rules.cpp subjects.cpp venue_rules.cpp rollback_rules.cpp standby_times.cpp
          signal_rules.cpp
          answer_rules.cpp canary.cpp case_file.cpp dangers.cpp earlier.cpp exchange_rules.cpp exchange_story.cpp
    fill_rules.cpp intent_rules.cpp judge.cpp labels.cpp list_rules.cpp order_rules.cpp order_tale.cpp
    cluster_rules.cpp planted_faults.cpp quiet_times.cpp request_rules.cpp tables.cpp tally.cpp amount_rules.cpp
    holders.cpp
  DEPS cafnode::base cafnode::chaos_excuses cafnode::chaos_plan cafnode::observe
  PRIVATE_DEPS cafnode::venues fmt::fmt Boost::json)
