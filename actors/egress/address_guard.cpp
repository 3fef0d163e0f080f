#include "actors/egress/address_guard.hpp"

#include "actors/egress/board.hpp"
#include "actors/egress/egress_state.hpp"
#include "actors/egress/way.hpp"
#include "runtime/base/invariant.hpp"
#include "runtime/base/secret.hpp"
#include "runtime/net/retry_after.hpp"

#include <algorithm>
#include <charconv>
#include <deque>
#include <utility>

namespace cafnode::egress {

/// What the copies of a guard, its links and its requests share.
struct guarded_address {
  std::shared_ptr<board> owner;
  std::shared_ptr<way> through; // null: direct
  std::uint64_t hold = 0;
  outgoing_address from;
  egress::purpose purpose = purpose::other;

  [[nodiscard]] address_use use(const egress_state& state, address_use what) const {
    what.purpose = purpose;
    what.permille = through ? state.holds.all().at(hold).on->budget->part().permille : 1000;
    return what;
  }

  /// Whether this is the next proxy of a session that a drain has had to wait for.
  [[nodiscard]] bool is_overdue(const egress_state& state) const {
    const auto& all = state.holds.all();
    const auto& own = all.at(hold);
    return !own.why.empty() && !own.has_main_socket && std::ranges::any_of(all, [&own](const auto& each) {
      return each.second.is_overdue && each.second.request.connection == own.request.connection;
    });
  }

  /// So that sessions turn to other proxies. A ban is waited out, and so is a short wait unless the move is overdue.
  void note_spent(const egress_state& state, const hold_up& held, bool is_dial, base::time_point now) const {
    constexpr std::chrono::seconds short_wait{2};
    const bool has_orders = purpose == purpose::orders;
    if (!through || (!has_orders && !is_dial) || held.is_ban || (held.wait <= short_wait && !is_overdue(state)))
      return;
    auto& on = *state.holds.all().at(hold).on;
    auto& until = has_orders ? on.spent_until : on.spent_for_others_until;
    until = std::max(until, now + held.wait);
  }

  /// Why the exchange's address limits allow no request now. If it publishes no limits, only the proxy's cap applies.
  [[nodiscard]] std::optional<hold_up> against_rules(const egress_state& state, address_use what,
                                                     base::time_point now) const {
    auto held = has_any(from.rules) ? state.addresses.hindrance(from, use(state, what), now) : std::nullopt;
    if (held)
      note_spent(state, *held, what.is_dial, now);
    return held;
  }

  [[nodiscard]] std::optional<ban_view> running_ban() const {
    return owner->with(
        [this](const egress_state& state, base::moment now) { return state.addresses.view(from, now.steady); });
  }

  void banned(base::duration retry_after, std::uint16_t status = 0) const {
    owner->with([&](egress_state& state, base::moment now) {
      state.addresses.banned(from, retry_after, now, status);
      state.routes.tick(now.steady);
      if (through)
        state.holds.met_ban(hold, now.steady);
      state.holds.tick(now.steady);
      state.save_bans(now);
    });
  }
};

namespace {

constexpr std::chrono::seconds guarded_dial_wait{10};
constexpr std::chrono::seconds guarded_request_wait{2};     // it is signed already
constexpr std::chrono::seconds guarded_pause_max{2};        // an outage may end sooner
constexpr std::chrono::milliseconds guard_asked_again{250}; // a ban may be lifted
constexpr std::int64_t login_weight = 7;                    // the time, the listen key and the account's settings

/// When a request left, by the clock that ends the exchange's windows: ours, unless the answer's date contradicts it.
base::moment by_exchange_clock(base::moment sent, const net::http_reply_read& answer, base::time_point now) {
  const auto header = [&answer](std::string_view name) {
    const auto found = std::ranges::find_if(answer.headers, [name](const auto& each) { return each.first == name; });
    return found == answer.headers.end() ? std::string_view{} : std::string_view{found->second};
  };
  const auto date = net::read_http_date(header("date"));
  if (!date || !header("age").empty()) // a cache repeats an old date
    return sent;
  const auto took = std::chrono::ceil<std::chrono::milliseconds>(now - sent.steady);
  const auto ahead = *date - std::chrono::floor<std::chrono::milliseconds>(sent.wall);
  if ((ahead <= -std::chrono::seconds{1} || ahead > took) && std::chrono::abs(ahead) < std::chrono::days{1})
    sent.wall += ahead - took;
  return sent;
}

/// One dial or request, from its wait for the address to the exchange's answer.
class passage {
public:
  passage(std::shared_ptr<const guarded_address> at, address_guard::timers after, address_use what)
      : at_{std::move(at)}, after_{std::move(after)}, what_{what} {}

  passage(const passage&) = delete;
  passage& operator=(const passage&) = delete;

  ~passage() {
    return_socket(false, nullptr);
    answered(0);
  }

  /// Calls one of the two, unless it is abandoned before; `refuse` never from inside this call.
  void begin(std::function<void()> leave, std::function<void(const std::string&)> refuse) {
    leave_ = std::move(leave);
    refuse_ = std::move(refuse);
    try_to_leave();
  }

  void abandon() { alive_ = std::make_shared<bool>(true); }

  void later(base::duration wait, std::function<void()> what) {
    after_(wait, [alive = std::weak_ptr{alive_}, what = std::move(what)] {
      if (!alive.expired())
        what();
    });
  }

  /// 0: there was no answer. Gives whether it is a ban.
  bool answered(int status, base::duration retry_after = {}) {
    const bool is_ban = closes_address(at_->from.rules, status);
    if (is_ban)
      at_->banned(retry_after, static_cast<std::uint16_t>(status));
    if (const bool fails = status >= 500; fails || (status == 200 && !what_.is_dial))
      at_->owner->with(
          [&](egress_state& state, base::moment now) { state.addresses.note_service(at_->from, !fails, now.steady); });
    if (std::exchange(is_dialing_, false))
      at_->owner->with([this](egress_state& state, base::moment now) {
        state.addresses.end_dial(at_->from, left_at_.steady, now.steady);
      });
    if (std::exchange(is_first_try_, false))
      at_->owner->with([&](egress_state& state, base::moment now) {
        state.addresses.end_first_try(at_->from, status != 0 && !is_ban, now.steady);
      });
    return is_ban;
  }

  void return_dial() {
    if (std::exchange(is_dialing_, false))
      at_->owner->with(
          [this](egress_state& state, base::moment) { state.addresses.return_dial(at_->from, left_at_.steady); });
  }

  /// `how` is null when the link's owner dropped it.
  void return_socket(bool was_open, const net::close_info* how) {
    if (const auto is_side = std::exchange(socket_, std::nullopt))
      at_->owner->with([&](egress_state& state, base::moment now) {
        state.holds.close_socket(at_->hold, *is_side, was_open, how, now);
        state.save_bans(now);
      });
  }

  /// Takes what the exchange has counted of the address, if the answer says.
  void read_count(const net::http_reply_read& answer) const {
    for (const auto& [name, value] : answer.headers) {
      std::int32_t used = 0;
      if (!name.empty() && name == at_->from.rules.used_header &&
          std::from_chars(value.data(), value.data() + value.size(), used).ec == std::errc{})
        at_->owner->with([&](egress_state& state, base::moment now) {
          state.addresses.counted(at_->from, used, by_exchange_clock(left_at_, answer, now.steady));
        });
    }
  }

  [[nodiscard]] const guarded_address& at() const noexcept { return *at_; }

private:
  /// A proxy has few dials, and they count for five times as long as weight. So none is spent on a session whose first
  /// requests would be refused.
  [[nodiscard]] std::optional<hold_up> lacks_login_weight(const egress_state& state, base::time_point now) const {
    if (!what_.is_dial || !at_->through || at_->purpose != purpose::orders || at_->from.rules.used_header.empty())
      return std::nullopt;
    auto held = state.addresses.hindrance(at_->from, at_->use(state, {.weight = login_weight}), now);
    return held && held->wait > guarded_request_wait ? held : std::nullopt;
  }

  std::optional<hold_up> take_from_proxy(egress_state& state, base::time_point now) {
    if (!what_.is_dial) {
      if (const auto wait = state.holds.take_request(at_->hold, now); wait > base::duration::zero())
        return hold_up{"the budget of requests of the proxy " + at_->from.proxy + " is spent", wait};
      return std::nullopt;
    }
    const auto grant = state.holds.open_socket(at_->hold, now);
    if (grant.wait > base::duration::zero())
      return hold_up{"the proxy " + at_->from.proxy + ": " + std::string{grant.hindrance}, grant.wait,
                     grant.is_hopeless};
    socket_ = grant.is_side;
    return std::nullopt;
  }

  /// Takes from all limits of the address, or from none: a window must count from when the dial really leaves.
  std::optional<hold_up> take(egress_state& state, base::moment at) {
    const auto now = at.steady;
    const bool is_needed_query = at_->through && at_->purpose == purpose::orders && !what_.is_dial && !what_.is_urgent;
    if (auto held = at_->against_rules(state, what_, now)) {
      if (is_needed_query && !held->is_ban)
        state.holds.set_lacks_weight(at_->hold, now + held->wait);
      return held;
    }
    if (auto held = lacks_login_weight(state, now)) {
      at_->note_spent(state, *held, what_.is_dial, now);
      return held;
    }
    if (auto held = at_->through ? take_from_proxy(state, now) : std::nullopt)
      return held;
    is_first_try_ = has_any(at_->from.rules) && state.addresses.take(at_->from, at_->use(state, what_), now);
    left_at_ = at;
    is_dialing_ = what_.is_dial;
    return std::nullopt;
  }

  void try_to_leave() {
    const auto held = at_->owner->with([this](egress_state& state, base::moment now) { return take(state, now); });
    if (!held)
      return leave_();
    if (held->is_ban || waited_ + held->wait > (what_.is_dial ? guarded_dial_wait : guarded_request_wait))
      return later({}, [refuse = refuse_, why = held->why] { refuse(why); });
    const auto pause = std::min<base::duration>(held->wait, guarded_pause_max);
    waited_ += pause;
    later(pause, [this] { try_to_leave(); });
  }

  std::shared_ptr<const guarded_address> at_;
  address_guard::timers after_;
  address_use what_;
  base::moment left_at_{};
  std::optional<bool> socket_; // at a proxy: whether it is a side socket
  bool is_first_try_ = false;
  bool is_dialing_ = false; // it is counted, and has no answer yet
  base::duration waited_{};
  std::function<void()> leave_;
  std::function<void(const std::string&)> refuse_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

/// Which messages of a link count against a proxy's cap.
struct message_charge {
  bool before_answer = false;
  bool after_answer = false;
  std::size_t held_bytes_max = 0;
};

class guarded_link final : public net::ws_link, private net::ws_link_handler {
public:
  guarded_link(std::shared_ptr<const guarded_address> at, address_guard::timers after,
               const address_guard::link_maker& make, net::ws_link_handler& handler, message_charge charge)
      : passage_{std::move(at), std::move(after), {.is_dial = true}},
        handler_{handler},
        charge_{charge},
        link_{make(*this)} {}

  guarded_link(const guarded_link&) = delete;
  guarded_link& operator=(const guarded_link&) = delete;

  ~guarded_link() override {
    link_.reset();
    passage_.return_socket(is_open_, nullptr);
  }

  void open() override {
    passage_.begin(
        [this] {
          is_dialed_ = true;
          link_->open();
        },
        [this](const std::string& why) {
          end({net::close_cause::timed_out, 0, {}, "not dialed: " + why, 0, {}, true});
        });
  }

  void close(std::uint16_t code, std::string_view reason) override {
    is_closing_ = true;
    drop_held();
    if (is_dialed_)
      return link_->close(code, reason);
    if (!is_over_)
      passage_.abandon();
    end_later({net::close_cause::by_us, 0, {}, "closed by us before the link was open"});
  }

  void proven() override { link_->proven(); }

  void acquit() override { link_->acquit(); }

  void discard_unsent() override { link_->discard_unsent(); }

  void read_next() override {
    if (is_open_ && !is_over_)
      link_->read_next();
  }

  void read_backlog() override {
    if (is_open_ && !is_over_)
      link_->read_backlog();
  }

  [[nodiscard]] std::string_view frame() const noexcept override { return link_->frame(); }

  bool send(std::string_view text) override { return send_marked(text, 0); }

  bool send_marked(std::string_view text, std::uint64_t mark) override {
    if (!is_charged_ && held_.empty())
      return link_->send_marked(text, mark);
    if (!is_open_ || is_over_ || is_closing_)
      return false;
    if (held_bytes_ + text.size() > charge_.held_bytes_max) {
      end_later({net::close_cause::queue_full, 0, {}, "too much waits for the budget of the proxy " + at().from.proxy});
      return false;
    }
    held_.push_back({base::secret{std::string{text}}, mark});
    held_bytes_ += text.size();
    if (held_.size() == 1)
      send_held();
    return true;
  }

  [[nodiscard]] std::string peer() const override { return link_->peer(); }

  [[nodiscard]] std::size_t queued_bytes() const noexcept override { return held_bytes_ + link_->queued_bytes(); }

  [[nodiscard]] std::chrono::microseconds upgrade_time() const noexcept override { return link_->upgrade_time(); }

  [[nodiscard]] std::int64_t upgrade_date_ms() const noexcept override { return link_->upgrade_date_ms(); }

  [[nodiscard]] std::uint64_t bytes_received() const noexcept override { return link_->bytes_received(); }

private:
  struct held_message {
    base::secret text; // it may be a login
    std::uint64_t mark = 0;
  };

  [[nodiscard]] const guarded_address& at() const noexcept { return passage_.at(); }

  void send_held() {
    while (!held_.empty()) {
      const auto wait = at().owner->with(
          [this](egress_state& state, base::moment now) { return state.holds.take_request(at().hold, now.steady); });
      if (wait > base::duration::zero())
        return passage_.later(wait, [this] { send_held(); });
      const auto next = std::move(held_.front());
      held_.pop_front();
      held_bytes_ -= next.text.reveal().size();
      if (next.mark == 0 || handler_.may_write(next.mark))
        link_->send_marked(next.text.reveal(), next.mark);
    }
  }

  void drop_held() {
    held_.clear();
    held_bytes_ = 0;
  }

  void on_link_open() override {
    constexpr int switching_protocols = 101;
    is_open_ = true;
    if (at().through)
      at().owner->with([this](egress_state& state, base::moment now) {
        state.holds.passed(at().hold, link_->upgrade_time(), now.steady);
      });
    passage_.answered(switching_protocols);
    handler_.on_link_open();
  }

  void on_link_frame() override {
    is_charged_ = charge_.after_answer;
    if (!is_over_)
      handler_.on_link_frame();
  }

  void on_link_ping() override {
    if (!is_over_)
      handler_.on_link_ping();
  }

  bool may_write(std::uint64_t mark) override { return handler_.may_write(mark); }

  void on_link_closed(const net::close_info& info) override {
    auto told = info;
    passage_.return_socket(is_open_, &info);
    if (info.at_home || info.cause == net::close_cause::proxy_failed || info.cause == net::close_cause::proxy_refused)
      passage_.return_dial();
    if (passage_.answered(info.http_status, info.retry_after))
      if (const auto running = at().running_ban()) {
        told.detail = running->cause;
        told.retry_after = {}; // the ban is the wait, and may be lifted
      }
    end(told);
  }

  void end(const net::close_info& info) {
    drop_held();
    if (!std::exchange(is_over_, true))
      handler_.on_link_closed(info);
  }

  /// From inside a call of the owner. The socket, if there is one, goes with this link.
  void end_later(net::close_info why) {
    drop_held();
    if (!std::exchange(is_over_, true))
      passage_.later({}, [this, why = std::move(why)] { handler_.on_link_closed(why); });
  }

  passage passage_;
  net::ws_link_handler& handler_;
  message_charge charge_;
  std::deque<held_message> held_;
  std::size_t held_bytes_ = 0;
  bool is_charged_ = charge_.before_answer;
  bool is_dialed_ = false;
  bool is_open_ = false;
  bool is_closing_ = false;
  bool is_over_ = false;
  std::unique_ptr<net::ws_link> link_;
};

class guarded_ask final : public net::http_ask {
public:
  guarded_ask(std::shared_ptr<const guarded_address> at, address_guard::timers after, address_guard::ask_maker make,
              std::function<bool()> may_write, address_guard::on_outcome done, address_use what)
      : passage_{std::move(at), std::move(after), what},
        make_{std::move(make)},
        may_write_{std::move(may_write)},
        done_{std::move(done)} {
    passage_.begin([this] { leave(); }, [this](const std::string& why) { end(not_sent(why)); });
  }

private:
  static net::http_outcome not_sent(const std::string& why) {
    return base::failure{net::http_failure{net::http_fault::unreachable, "not asked: " + why, false}};
  }

  void leave() {
    ask_ = make_([this] { return !passage_.at().running_ban() && (!may_write_ || may_write_()); },
                 [this](net::http_outcome outcome) { end(std::move(outcome)); });
  }

  /// `done_` may drop this request.
  void end(net::http_outcome outcome) {
    if (outcome) {
      passage_.read_count(outcome.value());
      passage_.answered(outcome.value().status, outcome.value().retry_after);
    } else {
      passage_.answered(0);
    }
    std::exchange(done_, nullptr)(std::move(outcome));
  }

  passage passage_;
  address_guard::ask_maker make_;
  std::function<bool()> may_write_;
  address_guard::on_outcome done_;
  std::unique_ptr<net::http_ask> ask_;
};

} // namespace

address_guard::address_guard(std::shared_ptr<board> owner, const conf::exchange_config& exchange,
                             std::shared_ptr<way> through, purpose use) {
  if (through)
    owner = through->board_;
  if (!owner || (!through && !has_any(rules_of(exchange))))
    return;
  const auto hold = through ? through->number_ : 0;
  auto from = owner->with([&](const egress_state& state, base::moment) {
    return through ? proxy_address(exchange, *state.holds.all().at(hold).on, state.routes.plan().settings.share_percent)
                   : direct_address(exchange, *state.wanted, state.node);
  });
  address_ = std::make_shared<const guarded_address>(
      guarded_address{std::move(owner), std::move(through), hold, std::move(from), use});
}

std::optional<no_way> address_guard::hindrance() const {
  if (!address_)
    return std::nullopt;
  auto held = address_->owner->with([this](const egress_state& state, base::moment now) {
    return address_->against_rules(state, {.is_dial = true}, now.steady);
  });
  if (!held)
    return std::nullopt;
  return no_way{std::move(held->why), std::min<base::duration>(held->wait, guard_asked_again)};
}

bool address_guard::is_banned() const {
  return address_ && has_any(address_->from.rules) && address_->running_ban();
}

void address_guard::banned(base::duration retry_after) const {
  if (address_)
    address_->banned(retry_after);
}

std::string address_guard::note_timers(const std::string& key, std::int64_t weight) const {
  if (!address_)
    return {};
  return address_->owner->with([&](egress_state& state, base::moment now) {
    return state.addresses.note_timers(address_->from, address_->use(state, {.weight = weight}), key, now.steady);
  });
}

std::unique_ptr<net::ws_link> address_guard::link(timers after, const link_maker& make,
                                                  net::ws_link_handler& handler) const {
  if (!address_)
    return make(handler);
  CAFNODE_INVARIANT(!address_->through, "a link without the proxy's options would dial directly");
  return std::make_unique<guarded_link>(address_, std::move(after), make, handler, message_charge{});
}

std::unique_ptr<net::ws_link> address_guard::link(const link_tools& tools, net::dial_options options,
                                                  net::link_limits limits, net::ws_link_handler& handler,
                                                  bool logs_in) const {
  const link_maker make = [&](net::ws_link_handler& told) { return tools.make_link(std::move(options), limits, told); };
  if (!address_ || !address_->through)
    return link(tools.after, make, handler);
  options.proxy = address_->through->proxy();
  const bool counts = address_->from.rules.counts_messages;
  return std::make_unique<guarded_link>(address_, tools.after, make, handler,
                                        message_charge{counts, counts && !logs_in, limits.queue_bytes_max});
}

std::unique_ptr<net::http_ask> address_guard::ask(timers after, ask_maker make, std::function<bool()> may_write,
                                                  on_outcome done, std::int64_t weight, bool is_urgent) const {
  if (!address_)
    return make(std::move(may_write), std::move(done));
  return std::make_unique<guarded_ask>(
      address_, std::move(after), std::move(make), std::move(may_write), std::move(done),
      address_use{.weight = std::max<std::int64_t>(weight, 1), .is_urgent = is_urgent});
}

} // namespace cafnode::egress
