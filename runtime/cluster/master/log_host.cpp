#include "runtime/cluster/master/log_host.hpp"

#include "runtime/observe/log.hpp"

namespace cafnode::cluster {

namespace {

using consensus::node_role;

const observe::channel master_log{"master"};

constexpr std::chrono::milliseconds look_every{100};
constexpr std::chrono::seconds long_watch{5}; // many turns come before its end

consensus::sight sight_from(const beat_news& news) {
  const auto& role = news.role;
  return {
      news.has_heard && !news.is_silent,
      std::chrono::microseconds{news.round_trip_us},
      {role.term, {role.log_term, role.log_index}, role.suspects != 0, role.is_voter, role.leads && role.has_quorum}};
}

/// A leader without a quorum has stepped down.
beat_role role_from(const consensus::stance& own) {
  return {own.term, own.suspects ? own.term : 0, own.last.term, own.last.index, own.is_voter, own.leads, own.leads};
}

} // namespace

// -- any thread -------------------------------------------------------------------------------------------------------

void log_host::wake() {
  std::unique_lock guard{mutex_};
  const auto call = std::exchange(is_woken_, true) ? nullptr : wake_;
  guard.unlock();
  if (call)
    call();
}

bool log_host::post(errand what, std::size_t bytes, std::optional<consensus::log_index> idle_until) {
  {
    const std::lock_guard guard{mutex_};
    if (errands_.size() >= errands_max || errand_bytes_ >= errand_bytes_max || !wake_)
      return false;
    errands_.push_back(std::move(what));
    errand_bytes_ += bytes;
    if (revision_ != 0 && idle_until == revision_)
      return true;
  }
  wake();
  return true;
}

void log_host::linked(link_number link, std::string node, side_stream stream, const beat_news& so_far) {
  {
    const std::lock_guard guard{mutex_};
    links_.try_emplace(link, way{std::move(node), stream, so_far}).first->second.stream = stream;
    have_links_changed_ = true;
  }
  wake();
}

void log_host::unlinked(link_number link) {
  {
    const std::lock_guard guard{mutex_};
    have_links_changed_ |= links_.erase(link) != 0;
  }
  wake();
}

void log_host::heard(const beat_news& news) {
  {
    const std::lock_guard guard{mutex_};
    const auto found = links_.find(news.link);
    if (found == links_.end())
      return;
    found->second.news = news;
    have_links_changed_ = true;
  }
  wake();
}

void log_host::carried(link_number link, side_stream::content bytes) {
  auto read = consensus::read_packet({reinterpret_cast<const char*>(bytes.data()), bytes.size()});
  const bool is_taken = read && post(
                                    [this, link, what = std::move(*read)](base::time_point) mutable {
                                      if (const auto found = ways_.find(link); found != ways_.end())
                                        receive(found->second.node, std::move(what));
                                    },
                                    bytes.size());
  if (!is_taken)
    ++inputs_.board->dropped;
}

/// What has waited for a keeper that stood still is not wanted any more.
void log_host::ask(consensus::wish wanted, consensus::on_answer answered) {
  static const consensus::wish_answer behind{consensus::fate::unavailable,
                                             "this node's log does not run, or is behind with its work: try again"};
  const auto bytes = wanted.what.bytes ? wanted.what.bytes->size() : 0;
  if (!post(
          [this, wanted = std::move(wanted), answered, asked = now()](base::time_point at) mutable {
            at - asked < inputs_.who.limits.stall ? serve(std::move(wanted), std::move(answered)) : answered(behind);
          },
          bytes))
    answered(behind);
}

/// A watcher that has read everything asks again after each commit. That need not wake the log's thread.
void log_host::watch(log_watch wanted) {
  const auto add = [this, wanted](base::time_point at) {
    if (watches_.size() >= watches_max) { // the oldest may have hung up; if not, it asks again
      const auto& oldest = watches_.front().second;
      oldest.told(consensus::changes{{}, oldest.after});
      watches_.erase(watches_.begin());
    }
    watches_.emplace_back(at + wanted.patience, wanted);
  };
  if (!post(add, 0, wanted.patience >= long_watch ? std::optional{wanted.after} : std::nullopt))
    wanted.told(std::nullopt);
}

bool log_host::copy(std::function<void(log_copy)> copied) {
  return post([this, copied = std::move(copied)](base::time_point) { copied(snapshot()); });
}

// -- the keeper -------------------------------------------------------------------------------------------------------

void log_host::open(std::uint64_t keeper, detector& beats, std::function<void()> wake) {
  keeper_ = keeper;
  beats_ = &beats;
  said_.reset();
  is_retiring_ = false;
  const std::lock_guard guard{mutex_};
  wake_ = std::move(wake);
}

void log_host::close(std::uint64_t keeper) {
  if (keeper == keeper_)
    fall_silent();
}

void log_host::fall_silent() {
  hold_lease({});
  if (beats_ != nullptr)
    std::exchange(beats_, nullptr)->say({says().term});
  const std::lock_guard guard{mutex_};
  wake_ = nullptr;
}

void log_host::retire() {
  is_retiring_ = true;
  look_due_ = {};
  is_handing_over_ = is_leader();
  if (is_handing_over_)
    ask({consensus::act::transfer}, [this](const consensus::wish_answer&) { is_handing_over_ = false; });
}

/// Nobody knows what state an exception has left.
base::duration log_host::work() {
  try {
    if (!has_failed_) {
      const auto due = take_turn();
      return due - now();
    }
  } catch (const std::exception& thrown) {
    fail(thrown.what());
  }
  return std::chrono::hours{1};
}

void log_host::fail(const std::string& why) {
  has_failed_ = true;
  fall_silent();
  inputs_.on_failure(why);
}

base::time_point log_host::take_turn() {
  std::unique_lock guard{mutex_};
  const auto errands = std::exchange(errands_, {});
  auto links = std::exchange(have_links_changed_, false) ? std::optional{links_} : std::nullopt;
  errand_bytes_ = 0;
  is_woken_ = false;
  guard.unlock();
  if (links)
    take_ways(std::move(*links));
  begin_turn();
  const bool looks = now() >= look_due_;
  if (looks)
    look_around();
  for (const auto& each : errands)
    each(now());
  const auto due = end_turn();
  if (const auto own = says(); std::exchange(said_, own) != own)
    beats_->say(role_from(own));
  show(looks);
  note_revision();
  return serve_watches() ? now() : due;
}

/// A watch that has come during this turn may be behind now.
void log_host::note_revision() {
  const auto revision = values().revision();
  std::unique_lock guard{mutex_};
  const bool has_work = std::exchange(revision_, revision) != revision && !errands_.empty();
  guard.unlock();
  if (has_work)
    wake();
}

void log_host::take_ways(std::map<link_number, way> latest) {
  for (const auto& [link, one] : ways_)
    if (!latest.contains(link))
      see(one.node, {});
  for (const auto& [link, one] : latest) {
    see(one.node, sight_from(one.news));
    if (!ways_.contains(link))
      greet(one.node);
  }
  ways_ = std::move(latest);
}

void log_host::look_around() {
  look_due_ = now() + look_every;
  const auto view = inputs_.nodes->latest();
  consensus::surroundings around{{}, view->unanswered, {}, {}, base::to_unix_ms(view->at.wall)};
  for (const auto& row : view->rows) {
    const auto& how = row.about.health;
    if (row.is_self)
      around.fit = {is_retiring_ || avoids_mastership_ || row.about.said != standing::up,
                    inputs_.is_preferred,
                    false,
                    0,
                    how.lateness_us,
                    how.cpu_permille,
                    how.failed};
    else
      around.known.push_back(row.about.node);
    if (row.state == member_state::left)
      around.left.push_back(row.about.node);
  }
  for (const auto& gone : view->forgotten)
    if (view->find(gone.node) == nullptr)
      around.forgotten.push_back(gone.node);
  if (!view->rows.empty())
    take_surroundings(std::move(around));
}

void log_host::show(bool is_due) {
  const auto before = std::exchange(shown_, summary());
  if (before == shown_ && !is_due && !std::exchange(is_show_due_, false))
    return;
  const auto status = this->status();
  inputs_.board->show(status);
  if (std::exchange(trouble_, status.trouble) != status.trouble && !trouble_.empty())
    master_log.error(trouble_);
  if (inputs_.on_alarm)
    std::ranges::for_each(alarms_.changes(status), inputs_.on_alarm);
  if (before == shown_)
    return;
  const bool is_takeover = status.role == node_role::master && std::exchange(acted_, status.term) != status.term;
  inputs_.board->takeovers += is_takeover ? 1 : 0;
  inputs_.on_change(status, std::get<node_role>(before), is_takeover);
}

/// A few pages a turn: the same thread renews the lease. True: there is more.
bool log_host::serve_watches() {
  constexpr int pages_max = 4;
  int pages = 0;
  const auto& values = this->values();
  for (auto& [until, one] : watches_) {
    if (one.after < values.revision() && ++pages > pages_max)
      break;
    auto page = values.since(one.after, one.prefix);
    one.after = page.resume;
    if (!page.values.empty() || page.has_gap || until <= now())
      std::exchange(one.told, nullptr)(std::move(page));
  }
  std::erase_if(watches_, [](const auto& each) { return !each.second.told; });
  return std::ranges::any_of(watches_, [&values](const auto& each) { return each.second.after < values.revision(); });
}

// -- what the backend does --------------------------------------------------------------------------------------------

void log_host::send_packet(const std::string& node, const consensus::packet& what) {
  const auto found =
      std::find_if(ways_.rbegin(), ways_.rend(), [&node](const auto& each) { return each.second.node == node; });
  if (found == ways_.rend())
    return;
  const auto bytes = written(what);
  found->second.stream.send(frame_kind::log, {reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size()});
}

void log_host::hold_lease(base::lease granted) {
  auto& board = *inputs_.board;
  if (granted.epoch == acted_ && board.lease.left().epoch == 0 && granted.holds_at(now()))
    ++board.lapses;
  board.lease.hold(granted);
  if (inputs_.on_lease)
    inputs_.on_lease(granted);
}

} // namespace cafnode::cluster
