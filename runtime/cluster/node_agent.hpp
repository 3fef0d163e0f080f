#pragma once

#include "runtime/cluster/agent_inputs.hpp"
#include "runtime/cluster/links/parcel.hpp"
#include "runtime/cluster/members/seed_names.hpp"
#include "runtime/cluster/node_link.hpp"
#include "runtime/cluster/question_relay.hpp"
#include "runtime/cluster/remote_name.hpp"

#include <map>

namespace cafnode::cluster {

/// The one process of a node that others know from the beginning: all links end at it. It carries out what `membership`
/// decides, and finds processes and answers on other nodes.
///
/// Accepts: the parcels of agent_parcels.hpp from other agents; agent_messages.hpp and remote_name from its own node.
/// Sends: those parcels. Stops: after a good-bye to all.
class node_agent final : public process::process_base {
public:
  node_agent(caf::actor_config& config, agent_inputs inputs);

protected:
  caf::behavior behave() override;
  void on_stop(const caf::error& reason) override;
  void on_end(const caf::error& reason) override;

private:
  /// One that was welcome, until its agent says something.
  struct guest {
    std::shared_ptr<new_line> made;
    base::time_point until{};
  };

  struct vain_dial {
    std::string why;
    base::time_point at{};
  };

  /// A node of another level that has dialed this node, or was dialed.
  struct refused_node {
    member about;
    std::uint64_t level = 0;
    base::time_point at{};
  };

  // node_agent.cpp
  void turn();
  void look_at_links();
  void settle();
  void show();
  void tell_changes(const std::vector<member_row>& rows);
  void tell_all();
  [[nodiscard]] parcel own_gossip() const;
  void miss(const std::string& address, const std::string& why);
  void refuse(const std::string& address, member about, std::uint64_t level);
  void on_looked_up(const lookup_outcome& how);
  void on_dialed(const dial_outcome& how);
  void on_visitor(const visitor_came& who);
  void on_welcomed(const std::shared_ptr<new_line>& made);
  void on_beats(const beat_news& news);
  void on_gossip(const gossip& news);
  void join(std::shared_ptr<new_line> made, const caf::actor& agent, bool has_dialed);
  void lose(link_number number, std::string_view why);

  /// `life_id` 0: whichever run of it. Null: there is none.
  [[nodiscard]] node_link* link_to(std::string_view node, std::uint64_t life_id = 0);

  // node_agent_errands.cpp
  void on_parcel(const parcel& what);
  [[nodiscard]] bool answer(const parcel& what, caf::response_promise& asker);
  void on_wish(const member_wish& wish, caf::response_promise user);
  [[nodiscard]] std::string grant(const member_wish& wish);
  void on_question(const node_question& question, caf::response_promise user);
  void on_name(const remote_name& wanted, caf::response_promise user);
  [[nodiscard]] std::pair<caf::actor, std::string> whereis(std::uint64_t life_id, const std::string& name);

  agent_inputs inputs_;
  membership members_;
  seed_names seed_names_;
  question_relay questions_;
  std::map<link_number, node_link> links_;
  std::map<std::uint64_t, guest> guests_;       // by the id of their lives
  std::map<std::string, vain_dial> unreached_;  // by address
  std::map<std::string, refused_node> refused_; // by address
  std::vector<std::string> remembered_;
  std::string own_trouble_;
  link_number last_link_;
  std::uint64_t unknown_parcels_;
  std::uint64_t turns_ = 0;
  process::timer timer_;
};

} // namespace cafnode::cluster
