#pragma once

#include "runtime/cluster/master/cluster_log.hpp"
#include "runtime/consensus/group/participant.hpp"

#include <tuple>

namespace cafnode::cluster {

/// What a backend gives its log_host, which calls it where the keeper runs. A turn begins with `begin_turn` and ends
/// with `end_turn`, which gives when the next one is due. An exception ends the node.
class log_member {
public:
  /// This node's role, the master or 0, and its epoch.
  using role_summary = std::tuple<consensus::node_role, consensus::member_id, consensus::term_number>;

  virtual ~log_member() = default;

  virtual void begin_turn() = 0;
  virtual void receive(const std::string& node, consensus::packet what) = 0;
  virtual void see(const std::string& node, const consensus::sight& how) = 0;
  virtual void greet(const std::string& node) = 0;
  virtual void take_surroundings(consensus::surroundings around) = 0;
  virtual void serve(consensus::wish wanted, consensus::on_answer answered) = 0;
  [[nodiscard]] virtual base::time_point end_turn() = 0;
  [[nodiscard]] virtual bool is_leader() const = 0;
  [[nodiscard]] virtual consensus::stance says() const = 0;
  [[nodiscard]] virtual role_summary summary() const = 0;
  [[nodiscard]] virtual consensus::log_status status() const = 0;
  [[nodiscard]] virtual const consensus::value_table& values() const = 0;
  [[nodiscard]] virtual log_copy snapshot() const = 0;
};

} // namespace cafnode::cluster
