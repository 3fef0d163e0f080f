# One log and one master. Pure. log/: what is kept; core/: Raft and the lease; group/: who takes part.
cafnode_module(consensus
  HEADERS core/election.hpp core/messages.hpp core/pending_writes.hpp core/progress.hpp core/replica.hpp core/sight.hpp
          core/tuning.hpp group/fitness.hpp group/log_status.hpp group/packet.hpp group/participant.hpp
          group/placement.hpp group/wish.hpp log/bytes.hpp log/entry.hpp log/insist.hpp log/kept_state.hpp
          group/lag_watch.hpp group/log_alarms.hpp group/node_role.hpp log/replicated_log.hpp log/roster.hpp
          log/queue_key.hpp log/snapshot.hpp log/value_table.hpp log/restore_leap.hpp log/restored_log.hpp
          group/command_answer.hpp
  SOURCES group/packet.cpp group/participant_status.cpp group/participant_steward.cpp group/placement.cpp
          log/restored_log.cpp group/command_answer.cpp
  POINTS core/progress.cpp core/replica.cpp core/replica_changes.cpp core/replica_election.cpp core/replica_follower.cpp
         core/replica_leader.cpp group/participant.cpp group/participant_wishes.cpp log/kept_state.cpp
         log/replicated_log.cpp log/value_table.cpp
  DEPS cafnode::base cafnode::store
  PRIVATE_DEPS fmt::fmt)

add_subdirectory(etcd)
