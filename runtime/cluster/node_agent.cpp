#include "runtime/cluster/node_agent.hpp"

#include "runtime/cluster/links/actor_link.hpp"
#include "runtime/observe/log.hpp"
#include "runtime/process/ask.hpp"
#include "runtime/process/tell.hpp"

#include <utility>

namespace cafnode::cluster {

namespace {

const observe::channel log{"cluster"};

constexpr std::chrono::milliseconds every{200};
constexpr std::uint64_t turns_a_word = 5; // to all others
constexpr std::chrono::seconds guest_patience{5};
constexpr std::chrono::milliseconds word_late{3500}; // where no heartbeats get through, words take their place
constexpr std::chrono::seconds word_proves{2};       // that one whose heartbeats have stopped lives all the same
constexpr std::chrono::milliseconds farewell{100};
constexpr std::chrono::milliseconds question_patience{3500}; // less than its user has
constexpr std::size_t questions_max = 64;
constexpr std::size_t unreached_max = 100;
constexpr std::chrono::seconds dial_is_old{15}; // each address is dialed again sooner

} // namespace

node_agent::node_agent(caf::actor_config& config, agent_inputs inputs)
    : process_base{config, "cluster/agent"},
      inputs_{std::move(inputs)},
      members_{inputs_.self, inputs_.seeds, inputs_.seed} {}

caf::behavior node_agent::behave() {
  turn();
  return {
      [this](const parcel& what) { return on_parcel(what); },
      [this](const dial_ended& ended) { on_dialed(*ended.how); },
      [this](const visitor_came& who) { on_visitor(who); },
      [this](const visitor_welcomed& who) { on_welcomed(who); },
      [this](const beats_heard& heard) { on_beats(heard.news); },
      [this](const member_wish& wish) { return on_wish(wish); },
      [this](const node_question& question) {
        auto promise = make_response_promise();
        pass_on(question, promise);
        return promise;
      },
      [this](const question_answered& answer) {
        if (auto waits = asked_.extract(answer.token); !waits.empty())
          waits.mapped().deliver(parcel{parcel_kind::answer, answer.text});
      },
  };
}

/// Says good-bye, so that nobody takes this node for lost.
void node_agent::on_stop(const caf::error& reason) {
  members_.say(standing::left);
  tell_all();
  timer_ = after(farewell, [this, reason] { stop(reason); });
}

void node_agent::on_end(const caf::error&) {
  for (auto& [number, one] : links_) {
    inputs_.beats->end(number);
    one.wire->cut();
  }
  for (auto& [id, one] : guests_)
    one.link->wire->cut();
}

// -- again and again --------------------------------------------------------------------------------------------------

void node_agent::turn() {
  look_at_links();
  for (const auto old : members_.to_cut())
    lose(old);
  for (auto& address : members_.to_dial(now().steady))
    inputs_.links->dial(std::move(address), members_.self());
  if (++turns_ % turns_a_word == 0) {
    members_.feel(inputs_.feel ? inputs_.feel() : health{});
    tell_all();
  }
  members_.review(now().steady);
  show();
  timer_ = after(every, [this] { turn(); });
}

void node_agent::look_at_links() {
  const auto at = now();
  for (auto each = guests_.begin(); each != guests_.end();) {
    const auto one = each++;
    if (one->second.until > at.steady)
      continue;
    one->second.link->wire->cut();
    guests_.erase(one);
  }
  std::vector<link_number> ended;
  for (auto& [number, one] : links_) {
    if (one.until <= at.wall)
      ended.push_back(number);
    members_.heard(number, is_well(one), one.round_trip_us);
  }
  for (const auto number : ended) {
    log.warn("a link has ended with the certificate of the node at its other end",
             {observe::kv("node", links_.at(number).node)});
    lose(number);
  }
}

/// By its heartbeats, or where the way is closed to datagrams, from the beginning or only now, by what it tells.
bool node_agent::is_well(const link& one) const {
  const bool speaks = now().steady - one.told < word_late;
  return one.has_beats ? !one.is_silent || (speaks && one.told - one.silent_since > word_proves) : speaks;
}

void node_agent::tell(const caf::actor& agent) {
  auto text = written(members_.to_tell());
  if (text.size() > parcel_bytes_max) { // at least who this node is, and how it sees the others
    gossip own;
    own.members.push_back(members_.self());
    text = written(own);
  }
  process::tell(*this, agent, parcel{parcel_kind::gossip, std::move(text)});
}

void node_agent::tell_all() {
  for (const auto& [number, one] : links_)
    tell(one.agent);
}

void node_agent::show() {
  auto trouble = members_.trouble().empty() && inputs_.trouble ? inputs_.trouble() : members_.trouble();
  if (trouble != trouble_ && !trouble.empty())
    log.error(trouble);
  trouble_ = std::move(trouble);
  std::erase_if(unreached_, [at = now().steady](const auto& each) { return at - each.second.at > dial_is_old; });
  cluster_view view{now(), members_.rows(), trouble_, {}, inputs_.beats->figures()};
  for (const auto& [address, dial] : unreached_)
    view.unreached.emplace(address, dial.why);
  for (const auto& row : view.rows) {
    const auto before = states_.find(row.about.node);
    if (before != states_.end() && before->second == row.state)
      continue;
    if (inputs_.on_change && !row.is_self)
      inputs_.on_change(row, before == states_.end() ? member_state::unreachable : before->second);
    states_[row.about.node] = row.state;
  }
  inputs_.board->show(std::move(view));
  if (auto known = members_.addresses(); inputs_.remember && known != remembered_) {
    remembered_ = std::move(known);
    inputs_.remember(remembered_);
  }
}

// -- links ------------------------------------------------------------------------------------------------------------

/// Told once in the log for each reason, and below the list of nodes for as long as it goes on.
void node_agent::miss(const std::string& address, const std::string& why) {
  if (unreached_.size() >= unreached_max && !unreached_.contains(address))
    return;
  auto& dial = unreached_[address];
  if (dial.why != why)
    log.warn("no node is reached at an address", {observe::kv("address", address), observe::kv("err", why)});
  dial = {why, now().steady};
}

void node_agent::on_dialed(const dial_outcome& how) {
  const auto at = now().steady;
  if (!how.why.empty()) {
    miss(how.address, how.why);
    return members_.dialed(how.address, how.is_refused ? dial_end::refused : dial_end::failed, at);
  }
  unreached_.erase(how.address);
  members_.answered(how.address, how.answer, at);
  if (!how.link)
    return members_.dialed(how.address, dial_end::answered, at);
  fetch_agent(*this, how.link->wire,
              [this, made = how.link, address = how.address](const caf::actor& agent, const std::string& why) {
                members_.dialed(address, agent ? dial_end::linked : dial_end::failed, now().steady);
                if (agent)
                  join(*made, agent);
                else
                  miss(address, why);
              });
}

void node_agent::on_visitor(const visitor_came& who) {
  inputs_.links->answer(who.visit, members_.greeted(who.who, now().steady));
}

/// Its agent will say something as soon as it has a way to this one.
void node_agent::on_welcomed(const visitor_welcomed& who) {
  offer_agent(system(), *who.link->wire, caf::actor{this});
  guests_[who.link->from.life.id] = {who.link, now().steady + guest_patience};
}

void node_agent::join(const new_link& made, const caf::actor& agent) {
  const auto number = ++last_link_;
  const auto at = now().steady;
  const auto& who = made.from;
  unreached_.erase(who.address);
  links_.emplace(number, link{who.node, who.life.id, agent, made.wire, made.until, at});
  watch(agent, [this, number](const caf::error&) { lose(number); });
  inputs_.beats->begin({number, who.life.id, made.beats_to, made.key});
  members_.linked(number, who.node, who.life.id, at);
  log.info("linked", {observe::kv("node", who.node), observe::kv("region", who.region)});
  tell(agent);
}

void node_agent::lose(link_number number) {
  const auto found = links_.extract(number);
  if (found.empty())
    return;
  found.mapped().wire->cut();
  inputs_.beats->end(number);
  log.info("a link has ended", {observe::kv("node", found.mapped().node)});
  members_.unlinked(number, now().steady);
}

void node_agent::on_beats(const beat_news& news) {
  const auto found = links_.find(news.link);
  if (found == links_.end() || !news.has_heard)
    return;
  auto& one = found->second;
  if (news.is_silent && !one.is_silent)
    one.silent_since = now().steady;
  one.has_beats = true;
  one.is_silent = news.is_silent;
  one.round_trip_us = news.round_trip_us;
  members_.heard(news.link, is_well(one), news.round_trip_us);
  members_.review(now().steady);
  show();
}

// -- what other nodes say ---------------------------------------------------------------------------------------------

void node_agent::on_gossip(const std::string& bytes) {
  gossip news;
  if (!read(bytes, news) || news.members.empty())
    return log.warn("a node tells what cannot be read");
  const auto at = now().steady;
  const auto other = caf::actor_cast<caf::actor>(current_sender());
  const auto id = news.members.front().life.id; // who tells stands first
  if (const auto awaited = guests_.extract(id); !awaited.empty() && other)
    join(*awaited.mapped().link, other);
  for (auto& [number, one] : links_)
    if (one.life_id == id)
      one.told = at;
  members_.told(news, at);
}

caf::result<parcel> node_agent::on_parcel(const parcel& what) {
  if (what.kind == parcel_kind::gossip) {
    on_gossip(what.bytes);
    return caf::typed_response_promise<parcel>{}; // it was told: nobody is answered
  }
  auto promise = make_response_promise<parcel>(); // takes the sender away
  if (what.kind != parcel_kind::question || !inputs_.answer || asked_.size() >= questions_max) {
    promise.deliver(parcel{parcel_kind::unknown, {}});
    return promise;
  }
  const auto token = ++last_question_;
  asked_.emplace(token, promise);
  inputs_.answer(what.bytes, [token, agent = caf::actor_cast<caf::actor_addr>(this)](std::string text) {
    if (text.size() > parcel_bytes_max)
      text.clear();
    if (const auto still = caf::actor_cast<caf::actor>(agent))
      process::tell_anonymous(still, question_answered{token, std::move(text)});
  });
  return promise;
}

// -- what operators want ----------------------------------------------------------------------------------------------

node_answer node_agent::on_wish(const member_wish& wish) {
  if (wish.act == member_act::forget) {
    auto why = members_.forget(wish.node, now().steady);
    tell_all();
    show();
    return {{}, std::move(why)};
  }
  if (wish.node != members_.self().node)
    return {{}, "a node is drained where it runs"};
  members_.say(wish.act == member_act::drain ? standing::draining : standing::up);
  tell_all();
  show();
  return {};
}

void node_agent::pass_on(const node_question& question, caf::response_promise promise) {
  for (const auto& [number, one] : links_) {
    if (one.node != question.node)
      continue;
    return process::ask(
        *this, one.agent, question_patience, parcel{parcel_kind::question, question.text},
        [promise](const parcel& answer) mutable {
          const bool is_known = answer.kind == parcel_kind::answer && !answer.bytes.empty();
          promise.deliver(is_known
                              ? node_answer{answer.bytes, {}}
                              : node_answer{{}, "the answer is too long for a link, or not known there: ask for less"});
        },
        [promise](const caf::error&) mutable {
          promise.deliver(node_answer{{}, "it did not answer in time"});
        });
  }
  promise.deliver(node_answer{{}, "this node has no link to it now"});
}

} // namespace cafnode::cluster
