#include "runtime/cluster/agent_parcels.hpp"
#include "runtime/cluster/node_agent.hpp"
#include "runtime/process/ask.hpp"

// What other agents ask of this one, and what its own node wants of them.
namespace cafnode::cluster {

namespace {

constexpr const char* no_link = "this node has no link to it now";

/// Why not; empty: it is done.
std::string outcome_in(const parcel& answer) {
  std::string why;
  return open(answer, agent_word::outcome, why) ? why : other_version;
}

void deliver_found(caf::response_promise& user, const remote_process& found, const std::string& why_not) {
  if (found.handle)
    user.deliver(found);
  else
    user.deliver(process::make_reason(process::reason_code::refused, why_not));
}

/// Sums of times within these bounds cannot overflow.
bool is_plausible(std::int64_t unix_ms) {
  return unix_ms > 0 && unix_ms < 95'000'000'000'000;
}

} // namespace

void node_agent::on_parcel(const parcel& what) {
  if (current_message_id().is_request()) {
    auto asker = make_response_promise();
    if (answer(what, asker))
      return;
    asker.deliver(not_known(what));
  } else if (std::string text; open(what, agent_word::gossip, text)) {
    if (gossip news; read(text, news) && !news.members.empty()) {
      if (std::int64_t exchange_ms = 0;
          inputs_.on_exchange_time && open(what, agent_word::gossip, text, exchange_ms) && is_plausible(exchange_ms))
        inputs_.on_exchange_time(news.members.front().node, exchange_ms);
      return on_gossip(news);
    }
  }
  ++unknown_parcels_;
}

bool node_agent::answer(const parcel& what, caf::response_promise& asker) {
  std::string text;
  std::uint64_t number = 0;
  member_act act{};
  if (open(what, agent_word::question, text)) {
    questions_.on_question(text, asker);
  } else if (open(what, agent_word::more, number)) {
    questions_.on_more(number, asker);
  } else if (open(what, agent_word::wish, act) && act <= member_act::undrain) {
    asker.deliver(parcel_of(agent_word::outcome, grant({act, members_.self().node})));
  } else if (open(what, agent_word::whereis, number, text)) {
    const auto [handle, why] = whereis(number, text);
    asker.deliver(parcel_of(agent_word::outcome, why), handle);
  } else {
    return false;
  }
  return true;
}

// -- what operators want ----------------------------------------------------------------------------------------------

std::string node_agent::grant(const member_wish& wish) {
  std::string why;
  if (members_.self().said == standing::left)
    why = "it is about to stop";
  else if (wish.act == member_act::forget)
    why = members_.forget(wish.node, now().steady);
  else
    members_.say(wish.act == member_act::drain ? standing::draining : standing::up);
  tell_all();
  settle();
  return why;
}

/// Only a node itself says that it is drained.
void node_agent::on_wish(const member_wish& wish, caf::response_promise user) {
  if (wish.act == member_act::forget || wish.node == members_.self().node)
    return user.deliver(node_answer{{}, grant(wish)});
  const auto* link = link_to(wish.node);
  if (link == nullptr)
    return user.deliver(node_answer{{}, no_link});
  process::ask(
      *this, link->agent(), question_relay::patience, parcel_of(agent_word::wish, wish.act),
      [user](const parcel& said) mutable {
        user.deliver(node_answer{{}, outcome_in(said)});
      },
      [user](const caf::error&) mutable {
        user.deliver(node_answer{{}, "it did not answer in time, and may still do it"});
      });
}

void node_agent::on_question(const node_question& question, caf::response_promise user) {
  if (const auto* link = link_to(question.node))
    return questions_.ask(link->agent(), question.text, std::move(user));
  user.deliver(node_answer{{}, no_link});
}

// -- names ------------------------------------------------------------------------------------------------------------

/// The process, or why there is none.
std::pair<caf::actor, std::string> node_agent::whereis(std::uint64_t life_id, const std::string& name) {
  const auto& self = members_.self();
  if (life_id != 0 && life_id != self.life.id)
    return {nullptr, self.node + " is another incarnation now"};
  auto found = find_here(system(), name);
  return {found, found ? "" : "no process of this name lives on " + self.node};
}

void node_agent::on_name(const remote_name& wanted, caf::response_promise user) {
  if (wanted.node == members_.self().node) {
    const auto [handle, why] = whereis(wanted.incarnation, wanted.name);
    return deliver_found(user, {handle, members_.self().life.id}, why);
  }
  const auto away = [node = wanted.node](const char* why) {
    return process::make_reason(process::reason_code::peer_unavailable, node + ": " + why);
  };
  const auto* link = link_to(wanted.node);
  if (link == nullptr)
    return user.deliver(away(no_link));
  process::ask(
      *this, link->agent(), question_relay::patience, parcel_of(agent_word::whereis, wanted.incarnation, wanted.name),
      [user, life_id = link->other().life.id](const parcel& said, const caf::actor& handle) mutable {
        deliver_found(user, {handle, life_id}, outcome_in(said));
      },
      [user, away](const caf::error&) mutable { user.deliver(away("it did not answer")); });
}

} // namespace cafnode::cluster
