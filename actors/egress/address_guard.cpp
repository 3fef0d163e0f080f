#include "actors/egress/address_guard.hpp"

#include "actors/egress/board.hpp"
#include "actors/egress/egress_state.hpp"
#include "actors/egress/way.hpp"
#include "runtime/net/retry_after.hpp"

#include <algorithm>
#include <charconv>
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
      return each.second.waits_for_orders && each.second.request.connection == own.request.connection;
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

  ~passage() { answered(0); }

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

  std::optional<hold_up> take(egress_state& state, base::moment at) {
    const auto now = at.steady;
    const auto use = at_->use(state, what_);
    auto held = state.addresses.hindrance(at_->from, use, now);
    if (held || (held = lacks_login_weight(state, now))) {
      at_->note_spent(state, *held, what_.is_dial, now);
      return held;
    }
    if (at_->through && !what_.is_dial) // its link pays for a dial
      if (const auto wait = state.holds.take_request(at_->hold, now); wait > base::duration::zero())
        return hold_up{"the budget of requests of the proxy " + at_->from.proxy + " is spent", wait};
    is_first_try_ = state.addresses.take(at_->from, use, now);
    left_at_ = at;
    is_dialing_ = what_.is_dial;
    return std::nullopt;
  }

  void try_to_leave() {
    const auto held = at_->owner->with([this](egress_state& state, base::moment now) { return take(state, now); });
    if (!held)
      return leave_();
    waited_ += held->wait;
    if (held->is_ban || waited_ > (what_.is_dial ? guarded_dial_wait : guarded_request_wait))
      later({}, [refuse = refuse_, why = held->why] { refuse(why); });
    else
      later(held->wait, [this] { try_to_leave(); });
  }

  std::shared_ptr<const guarded_address> at_;
  address_guard::timers after_;
  address_use what_;
  base::moment left_at_{};
  bool is_first_try_ = false;
  bool is_dialing_ = false; // it is counted, and has no answer yet
  base::duration waited_{};
  std::function<void()> leave_;
  std::function<void(const std::string&)> refuse_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

class guarded_link final : public net::ws_link, private net::ws_link_handler {
public:
  guarded_link(std::shared_ptr<const guarded_address> at, address_guard::timers after,
               const address_guard::link_maker& make, net::ws_link_handler& handler)
      : passage_{std::move(at), std::move(after), {.is_dial = true}}, handler_{handler}, link_{make(*this)} {}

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
    if (is_dialed_)
      return link_->close(code, reason);
    passage_.abandon();
    passage_.later({}, [this] { end({net::close_cause::by_us, 0, {}, "closed by us before the link was open"}); });
  }

  void proven() override { link_->proven(); }

  void acquit() override { link_->acquit(); }

  void read_next() override { link_->read_next(); }

  void read_backlog() override { link_->read_backlog(); }

  [[nodiscard]] std::string_view frame() const noexcept override { return link_->frame(); }

  bool send(std::string_view text) override { return link_->send(text); }

  bool send_marked(std::string_view text, std::uint64_t mark) override { return link_->send_marked(text, mark); }

  [[nodiscard]] std::string peer() const override { return link_->peer(); }

  [[nodiscard]] std::size_t queued_bytes() const noexcept override { return link_->queued_bytes(); }

  [[nodiscard]] std::chrono::microseconds upgrade_time() const noexcept override { return link_->upgrade_time(); }

  [[nodiscard]] std::uint64_t bytes_received() const noexcept override { return link_->bytes_received(); }

private:
  void on_link_open() override {
    constexpr int switching_protocols = 101;
    passage_.answered(switching_protocols);
    handler_.on_link_open();
  }

  void on_link_frame() override { handler_.on_link_frame(); }

  void on_link_ping() override { handler_.on_link_ping(); }

  bool may_write(std::uint64_t mark) override { return handler_.may_write(mark); }

  void on_link_closed(const net::close_info& info) override {
    auto told = info;
    if (info.at_home || info.cause == net::close_cause::proxy_failed || info.cause == net::close_cause::proxy_refused)
      passage_.return_dial();
    if (passage_.answered(info.http_status, info.retry_after))
      if (const auto running = passage_.at().running_ban()) {
        told.detail = running->cause;
        told.retry_after = {}; // the ban is the wait, and may be lifted
      }
    end(told);
  }

  void end(const net::close_info& info) {
    if (!std::exchange(is_over_, true))
      handler_.on_link_closed(info);
  }

  passage passage_;
  net::ws_link_handler& handler_;
  bool is_dialed_ = false;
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
  if (!owner || !has_any(rules_of(exchange)))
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
    auto found = state.addresses.hindrance(address_->from, address_->use(state, {.is_dial = true}), now.steady);
    if (found)
      address_->note_spent(state, *found, true, now.steady);
    return found;
  });
  if (!held)
    return std::nullopt;
  return no_way{std::move(held->why), std::min<base::duration>(held->wait, guard_asked_again)};
}

bool address_guard::is_banned() const {
  return address_ && address_->running_ban();
}

void address_guard::banned(base::duration retry_after) const {
  if (address_)
    address_->banned(retry_after);
}

std::unique_ptr<net::ws_link> address_guard::link(timers after, const link_maker& make,
                                                  net::ws_link_handler& handler) const {
  if (!address_)
    return make(handler);
  return std::make_unique<guarded_link>(address_, std::move(after), make, handler);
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
