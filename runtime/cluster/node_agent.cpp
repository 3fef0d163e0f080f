#include "runtime/cluster/node_agent.hpp"

#include "runtime/cluster/agent_parcels.hpp"
#include "runtime/cluster/links/actor_link.hpp"
#include "runtime/observe/log.hpp"
#include "runtime/process/system_config.hpp"
#include "runtime/process/tell.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::cluster {

namespace {

const observe::channel log{"cluster"};

constexpr std::uint64_t turns_a_word = 5; // to all others
constexpr std::chrono::seconds guest_patience{5};
constexpr std::chrono::milliseconds farewell{100};
constexpr std::size_t unreached_max = 100;
constexpr std::chrono::seconds dial_is_old{15}; // each address is dialed again sooner

/// An agent goes on from what the one before it has shown last: else the others would take its word for old.
membership resumed(const agent_inputs& inputs, base::time_point now) {
  constexpr std::uint64_t unshown_max = 1000; // revisions
  auto self = inputs.self;
  gossip known;
  const auto before = inputs.board->latest();
  for (const auto& row : before->rows)
    (row.is_self ? self : known.members.emplace_back()) = row.about;
  self.revision += unshown_max;
  self.said = self.said == standing::left ? standing::up : self.said;
  auto addresses = inputs.seeds;
  std::erase_if(addresses, seed_names::is_name);
  membership members{std::move(self), addresses, inputs.seed};
  known.forgotten = before->forgotten;
  members.recall(inputs.remembered);
  members.told(known, now);
  return members;
}

} // namespace

node_agent::node_agent(caf::actor_config& config, agent_inputs inputs)
    : process_base{config, std::string{agent_name}},
      inputs_{std::move(inputs)},
      members_{resumed(inputs_, now().steady)},
      seed_names_{inputs_.seeds},
      questions_{*this, inputs_.answer},
      last_link_{members_.self().revision}, // each link is a revision: no number of the one before is used again
      unknown_parcels_{inputs_.board->latest()->unknown_parcels} {}

caf::behavior node_agent::behave() {
  if (const auto named = process::services_of(system()).names().claim(agent_name, caf::actor{this}))
    turn();
  else
    stop(process::make_reason(process::reason_code::start_failed, named.fault().text));
  return {
      [this](const parcel& what) { on_parcel(what); },
      [this](const dial_ended& ended) { on_dialed(*ended.how); },
      [this](const seed_looked_up& ended) { on_looked_up(ended.how); },
      [this](const visitor_came& who) { on_visitor(who); },
      [this](const visitor_welcomed& who) { on_welcomed(who.made); },
      [this](const beats_heard& heard) { on_beats(heard.news); },
      [this](const member_wish& wish) { on_wish(wish, make_response_promise()); },
      [this](const node_question& question) { on_question(question, make_response_promise()); },
      [this](const remote_name& wanted) { on_name(wanted, make_response_promise()); },
      [this](const question_answered& answer) { questions_.on_answered(answer); },
  };
}

/// Says good-bye, so that nobody takes this node for lost.
void node_agent::on_stop(const caf::error& reason) {
  members_.say(standing::left);
  tell_all();
  timer_ = after(farewell, [this, reason] { stop(reason); });
}

/// The next one may be long in coming: what this one has shown must not stand until then.
void node_agent::on_end(const caf::error&) {
  while (!links_.empty())
    lose(links_.begin()->first, "this node's agent has ended");
  guests_.clear();
  questions_.close();
  if (members_.self().said == standing::left)
    inputs_.on_change = {}; // nothing has happened to the others
  else
    own_trouble_ = "this node's agent has ended, and with it all its links: `cafctl sup show cluster/agent` says why";
  settle();
}

// -- again and again --------------------------------------------------------------------------------------------------

void node_agent::turn() {
  look_at_links();
  for (auto& name : seed_names_.to_look_up(now().steady))
    inputs_.links->look_up_seed(std::move(name));
  for (auto& address : members_.to_dial(now().steady))
    inputs_.links->dial(std::move(address), {members_.self()});
  if (turns_++ % turns_a_word == 0) {
    members_.feel(inputs_.feel ? inputs_.feel() : health{});
    own_trouble_ = inputs_.trouble ? inputs_.trouble() : std::string{};
    questions_.sweep();
    tell_all();
  }
  settle();
  timer_ = after(agent_turn, [this] { turn(); });
}

void node_agent::look_at_links() {
  for (auto next = links_.begin(); next != links_.end();) {
    auto& [number, one] = *next++;
    if (const auto why = one.turn(now().wall); !why.empty()) {
      lose(number, why);
      continue;
    }
    members_.heard(number, one.is_well(), one.row().round_trip_us);
    if (one.dials_stream(now().wall))
      inputs_.links->dial(one.address(), {members_.self(), line_use::side});
  }
}

/// After all that may change who is there. What leads to an earlier run of a node ends before anybody is told of the
/// next.
void node_agent::settle() {
  for (const auto old : members_.to_cut())
    lose(old, "it has dialed anew, or is another process now");
  std::erase_if(guests_, [this](const auto& each) {
    return each.second.until <= now().steady || !members_.is_latest(each.second.made->from.node, each.first);
  });
  seed_names_.apply_to(members_);
  members_.review(now().steady);
  show();
}

parcel node_agent::own_gossip() const {
  auto news = members_.to_tell();
  news.sent_us = now().wall.time_since_epoch().count();
  const std::int64_t exchange_ms = inputs_.exchange_time ? inputs_.exchange_time().value_or(0) : 0;
  auto text = written(news);
  if (text.size() + sizeof(exchange_ms) > parcel_bytes_max) // at least who this node is, and how it sees the others
    text = written(gossip{{members_.self()}, {}, news.sent_us});
  return parcel_of(agent_word::gossip, text, exchange_ms);
}

void node_agent::tell_all() {
  const auto news = own_gossip();
  for (const auto& [number, one] : links_)
    process::tell(*this, one.agent(), news);
}

void node_agent::show() {
  cluster_view view;
  view.at = now();
  view.rows = members_.rows();
  view.forgotten = members_.forgotten_nodes();
  view.unanswered = seed_names_.unanswered(members_);
  view.trouble = members_.trouble().empty() ? own_trouble_ : members_.trouble();
  if (!view.trouble.empty() && view.trouble != inputs_.board->latest()->trouble)
    log.error(view.trouble);
  std::erase_if(unreached_, [at = now().steady](const auto& each) { return at - each.second.at > dial_is_old; });
  std::erase_if(refused_, [this](const auto& each) {
    return now().steady - each.second.at > dial_is_old || link_to(each.second.about.node) != nullptr;
  });
  for (const auto& [address, other] : refused_)
    view.unreached.emplace(address, level_refusal(other.about, other.level));
  for (const auto& [address, dial] : unreached_)
    view.unreached.emplace(address, dial.why);
  for (const auto& [number, one] : links_)
    view.links.push_back(one.row());
  view.beats = inputs_.beats->figures();
  view.unknown_parcels = unknown_parcels_;
  view.too_long = messages_too_long(system());
  tell_changes(view.rows);
  inputs_.board->show(std::move(view));
  if (auto known = members_.addresses(); inputs_.remember && known != remembered_) {
    remembered_ = std::move(known);
    inputs_.remember(remembered_);
  }
}

void node_agent::tell_changes(const std::vector<member_row>& rows) {
  const auto shown = inputs_.board->latest();
  for (const auto& row : rows) {
    const auto* before = shown->find(row.about.node);
    const bool is_known = before != nullptr && before->about.life.id == row.about.life.id;
    if ((!is_known || before->state != row.state) && !row.is_self && inputs_.on_change)
      inputs_.on_change(row, is_known ? std::optional{before->state} : std::nullopt);
  }
}

// -- links ------------------------------------------------------------------------------------------------------------

node_link* node_agent::link_to(std::string_view node, std::uint64_t life_id) {
  for (auto& [number, one] : links_)
    if (one.other().node == node && (life_id == 0 || one.other().life.id == life_id))
      return &one;
  return nullptr;
}

/// Told once in the log for each reason, and below the list of nodes for as long as it goes on.
void node_agent::miss(const std::string& address, const std::string& why) {
  if (unreached_.size() >= unreached_max && !unreached_.contains(address))
    return;
  auto& dial = unreached_[address];
  if (dial.why != why)
    log.warn("no node is reached at an address", {observe::kv("address", address), observe::kv("err", why)});
  dial = {why, now().steady};
}

/// Both nodes dial again and again, so the log gets a line only when more is known of the refused node.
void node_agent::refuse(const std::string& address, member about, std::uint64_t level) {
  unreached_.erase(address);
  if (refused_.size() >= unreached_max && !refused_.contains(address))
    return;
  const auto [place, is_new] = refused_.try_emplace(address);
  auto& known = place->second;
  known.at = now().steady;
  if (!is_new && (about.version.empty() || level_refusal(about, level) == level_refusal(known.about, known.level)))
    return;
  known.about = std::move(about);
  known.level = level;
  log.error("a node of another level is refused",
            {observe::kv("address", address), observe::kv("err", level_refusal(known.about, level))});
}

void node_agent::on_looked_up(const lookup_outcome& how) {
  seed_names_.looked_up(how.seed, how.addresses, now().steady);
  if (members_.is_advertised(how.seed)) // its dials say how that member is reached
    return;
  if (how.why.empty())
    unreached_.erase(how.seed);
  else
    miss(how.seed, how.why);
  settle();
}

void node_agent::on_dialed(const dial_outcome& how) {
  const auto at = now().steady;
  if (how.why.empty() && how.answer.verdict == verdict::other_level) {
    refuse(how.address, how.answer.from, how.answer.number);
    return how.use == line_use::side ? void() : members_.dialed(how.address, dial_end::failed, at);
  }
  if (how.why.empty() || how.is_refused) // the process of another level has ended
    refused_.erase(how.address);
  if (how.why.empty())
    unreached_.erase(how.address);
  else
    miss(how.address, how.why);
  if (how.use == line_use::side)
    return how.made ? on_welcomed(how.made) : void();
  if (!how.why.empty())
    return members_.dialed(how.address, how.is_refused ? dial_end::refused : dial_end::failed, at);
  members_.answered(how.address, how.answer, at);
  settle();
  if (!how.made)
    return members_.dialed(how.address, dial_end::answered, at);
  fetch_agent(*this, how.made->line,
              [this, made = how.made, address = how.address](const caf::actor& agent, const std::string& why) {
                members_.dialed(address, agent ? dial_end::linked : dial_end::failed, now().steady);
                if (agent)
                  join(made, agent, true);
                else
                  miss(address, why);
              });
}

void node_agent::on_visitor(const visitor_came& who) {
  const auto& from = who.hello.from;
  if (who.hello.level != base::level) {
    refuse(from.address, from, who.hello.level);
    return inputs_.links->answer(who.visit, {verdict::other_level, base::level, members_.self()});
  }
  if (who.hello.use == line_use::side) {
    const bool is_linked = link_to(from.node, from.life.id) != nullptr;
    return inputs_.links->answer(who.visit, {is_linked ? verdict::welcome : verdict::again, 0, members_.self()});
  }
  inputs_.links->answer(who.visit, members_.greeted(from, now().steady));
  settle();
}

void node_agent::on_welcomed(const std::shared_ptr<new_line>& made) {
  if (made->use == line_use::actors) { // its agent will say something as soon as it has a way to this one
    guests_[made->from.life.id] = {made, now().steady + guest_patience};
    offer_agent(system(), made->line, caf::actor{this});
  } else if (auto* link = link_to(made->from.node, made->from.life.id)) {
    link->take_stream(made);
  }
}

void node_agent::join(std::shared_ptr<new_line> made, const caf::actor& agent, bool has_dialed) {
  const auto number = ++last_link_;
  const auto& who = made->from;
  unreached_.erase(who.address);
  refused_.erase(who.address);
  links_.try_emplace(number, number, made, agent, has_dialed, *inputs_.beats, inputs_.log);
  watch(agent, [this, number](const caf::error&) {
    lose(number, "its line has ended");
    tell_all(); // the master acts on a closed link once every node has reported it
    settle();
  });
  members_.linked(number, who.node, who.life.id, now().steady);
  log.info("linked", {observe::kv("member", who.node)});
  process::tell(*this, agent, own_gossip());
  settle();
}

void node_agent::lose(link_number number, std::string_view why) {
  const auto found = links_.extract(number);
  if (found.empty())
    return;
  log.info("a link has ended", {observe::kv("member", found.mapped().other().node), observe::kv("why", why)});
  members_.unlinked(number, now().steady);
}

void node_agent::on_beats(const beat_news& news) {
  const auto found = links_.find(news.link);
  if (found == links_.end())
    return;
  auto& one = found->second;
  const bool was_well = one.is_well();
  one.heard(news);
  if (one.is_well() == was_well)
    return;
  members_.heard(news.link, one.is_well(), news.round_trip_us);
  settle();
}

void node_agent::on_gossip(const gossip& news) {
  const auto other = caf::actor_cast<caf::actor>(current_sender());
  const auto& teller = news.members.front();
  if (const auto awaited = guests_.extract(teller.life.id); !awaited.empty() && other)
    join(awaited.mapped().made, other, false);
  if (auto* link = link_to(teller.node, teller.life.id))
    link->told(news.sent_us, now().wall);
  members_.told(news, now().steady); // also where the link has just ended: that news passes its good-bye
  settle();
}

} // namespace cafnode::cluster
