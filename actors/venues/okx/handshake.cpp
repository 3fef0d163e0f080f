#include "actors/venues/okx/handshake.hpp"

#include "actors/venues/okx/encode.hpp"

namespace cafnode::okx {

namespace {

constexpr std::chrono::seconds answer_lent_for{5};
constexpr std::chrono::milliseconds answer_awaited_every{5};
constexpr std::chrono::milliseconds answer_looked_for_every{250};

constexpr std::string_view time_step = "the exchange's time";
constexpr std::string_view codes_step = "the instrument list";
constexpr std::string_view account_step = "the account's settings";
constexpr std::string_view subscription_step = "the subscription of the account's news";

account_row row_of(const venues::shared_settings::answer& shared) noexcept {
  return {shared.position_mode, shared.level, shared.auto_borrows, shared.borrows_on_spot};
}

/// With these two, OKX's simpler accounts would place margin orders, which no list of spot orders shows.
bool may_trade_on_margin(const venues::okx_settings& settings) noexcept {
  return settings.market == venues::okx_market::spot && settings.trade_mode != venues::okx_trade_mode::cash;
}

/// Empty: the account can be traded with these settings.
std::string_view why_unfit(const account_row& account, const venues::okx_settings& settings) {
  const bool is_spot = settings.market == venues::okx_market::spot;
  if (!is_spot && account.position_mode != "net_mode")
    return hedge_mode_advice;
  if (!is_spot && account.level == "1")
    return "the account is in spot mode, which has no swaps and futures: change the account mode at OKX, or set "
           "okx.market: spot";
  if (!is_spot && account.level == "4")
    return "the account is in portfolio margin, where OKX does not hold a reduce-only order to the position, so a "
           "stop could open one: change to futures mode or multi-currency margin at OKX";
  if (may_trade_on_margin(settings) && (account.level == "1" || account.level == "2"))
    return "spot orders of this account would be margin orders, which are not supported: set okx.trade_mode: cash";
  if (is_spot && account.has_shared_margin() && account.borrows() && !may_trade_on_margin(settings))
    return "the account has auto-borrow on, so a spot order would borrow what the account lacks: switch auto-borrow "
           "off at OKX, or accept that with okx.trade_mode: cross";
  return {};
}

} // namespace

std::int64_t handshake::requests() const {
  if (!link_.trades())
    return link_.has_login() ? 1 : 0;
  return timer_.is_wanted() ? 4 : 3;
}

void handshake::start() {
  begun_ = link_.now().steady;
  if (!link_.config().channels.empty())
    return link_.give_up(venues::give_up::refused, "OKX serves channels on connections without a login only");
  link_.out().emit(venues::stage_reached{venues::stage::authenticating});
  steps_.begin(time_step,
               [this] { rest_.ask(rest_.time_call(), [this](const rest_outcome& answer) { on_time(answer); }); });
  login_due_ = begun_ + venues::rest::setup_steps::patience;
  if (!link_.trades())
    return;
  steps_.begin(codes_step, [this] {
    codes_.load([this](const std::optional<venues::request_failed>& failure) {
      failure ? steps_.fail(codes_step, *failure) : steps_.finish(codes_step);
      finish_if_done();
    });
  });
}

void handshake::on_time(const rest_outcome& answer) {
  const auto failure = answer.failure.value_or(
      venues::request_failed{0, 0, venues::disposition::unknown, rest_.time_call().path + ": the answer has no time"});
  if (!answer.failure && answer.exchange_ms != 0)
    steps_.finish(time_step);
  else if (venues::rest::is_refused_for_good(failure))
    link_.fail_setup(failure);
  else
    steps_.repeat(time_step, failure);
  log_in();
  finish_if_done();
}

void handshake::log_in() {
  login_due_.reset();
  if (step_ != step::time || link_.is_over())
    return;
  step_ = step::login;
  deadline_.start(link_.now().steady + link_.config().query_deadline);
  link_.send(venues::first_lane, write_login(link_.config(), link_.exchange_ms()));
  if (link_.trades())
    steps_.begin(account_step, [this] { check_account(); });
}

void handshake::on_event(const frame_head& head) {
  if (head.event == "error" || head.code.value_or(0) != 0) {
    const auto failure =
        failure_of(is_logged_in() ? subscription_step : "the login", head.code.value_or(0), head.message);
    if (!is_logged_in() || failure.disposition == venues::disposition::reauthenticate)
      return link_.fail_setup(failure);
    deadline_.stop();
    steps_.fail(subscription_step, failure);
  } else if (step_ == step::login && head.event == "login" && head.code) {
    on_logged_in();
  } else if (is_logged_in() && head.event == "subscribe" && head.kind == channel_kind::orders) {
    deadline_.stop();
    steps_.finish(subscription_step);
  }
  finish_if_done();
}

/// A subscription that is sent before the login's answer may be dropped silently.
void handshake::on_logged_in() {
  step_ = step::checks;
  deadline_.stop();
  link_.out().emit(venues::stage_reached{venues::stage::subscribing});
  if (!link_.trades())
    return;
  steps_.begin(subscription_step, [this] {
    deadline_.start(link_.now().steady + link_.config().query_deadline);
    link_.send(venues::first_lane, write_account_topics(link_.market()));
  });
  timer_.start();
}

/// OKX answers this five times in two seconds, and a pool has more connections. So a node asks once in that time, and
/// the answer serves each connection that began before the request. The others go on with the last answer meanwhile.
void handshake::check_account() {
  auto& shared = link_.shared().settings();
  const auto& settings = link_.config().own.okx;
  const auto now = link_.now().steady;
  check_due_.reset();
  if (shared.latest && shared.latest->asked >= begun_)
    return take_account(row_of(*shared.latest));
  if (shared.latest && now < shared.latest->asked + answer_lent_for &&
      why_unfit(row_of(*shared.latest), settings).empty()) {
    take_trade_mode(row_of(*shared.latest));
    steps_.finish(account_step);
    is_vouched_for_ = true;
  }
  // An account in hedge mode refuses our orders, so only margin orders need the answer first.
  if (now < shared.refused_until && !may_trade_on_margin(settings))
    steps_.finish(account_step);
  if (now < shared.next_turn) {
    check_due_ = std::min(shared.next_turn,
                          now + (steps_.is_open(account_step) ? answer_awaited_every : answer_looked_for_every));
    return;
  }
  ++checks_;
  shared.next_turn = now + account_window;
  rest_.ask(
      {account_path}, [this, now](const rest_outcome& answer) { on_account(answer, now); }, rest_client::tries_max);
}

void handshake::on_account(const rest_outcome& answer, base::time_point asked) {
  auto& shared = link_.shared().settings();
  const bool is_refused = answer.failure && answer.failure->reason == venues::refusal_reason::over_budget;
  shared.next_turn = link_.now().steady + (answer.failure && !is_refused ? account_window / 2 : account_window);
  shared.refused_until = is_refused ? shared.next_turn : base::time_point{};
  account_row account;
  std::string_view text;
  if (auto* in = answer.result) {
    const auto begin = in->here();
    in->raw(text);
    in->go_to(begin);
  }
  // Once the set-up has gone on without this step, only a new connection can repeat it. A wrong key is a
  // refused login, whichever answer comes first.
  const auto fail = [this](const venues::request_failed& failure) {
    if (!steps_.is_open(account_step) || (!is_logged_in() && failure.disposition == venues::disposition::fatal))
      link_.fail_setup(failure);
    else
      steps_.fail(account_step, failure);
  };
  if (answer.failure && (answer.may_repeat || is_done()) && checks_ < checks_max) {
    check_account();
  } else if (answer.failure) {
    if (!is_vouched_for_)
      fail(*answer.failure);
  } else if (!read_first(*answer.result, account)) {
    fail(rest_.unreadable(account_path, *answer.result));
  } else {
    shared.latest = {asked,
                     std::string{account.position_mode},
                     std::string{account.level},
                     account.auto_borrows,
                     account.borrows_on_spot,
                     std::string{text}};
    take_account(account);
  }
  finish_if_done();
}

void handshake::take_account(const account_row& account) {
  if (const auto why = why_unfit(account, link_.config().own.okx); !why.empty())
    link_.refuse_settings(why);
  else if (link_.is_spot() && account.borrows())
    link_.out().emit(venues::upkeep_failed{"the account has borrowing on: a spot order borrows what the account "
                                           "lacks, and the node does not watch that debt"});
  take_trade_mode(account);
  steps_.finish(account_step);
}

void handshake::take_trade_mode(const account_row& account) {
  link_.set_trade_mode(link_.is_spot() && account.has_shared_margin() ? venues::okx_trade_mode::cross
                                                                      : link_.config().own.okx.trade_mode);
}

void handshake::finish_if_done() {
  if (step_ != step::checks || !steps_.empty() || link_.is_over())
    return;
  step_ = step::done;
  link_.out().emit(venues::stage_reached{venues::stage::resumed});
}

void handshake::tick() {
  const auto now = link_.now().steady;
  if (login_due_ && *login_due_ <= now)
    log_in();
  if (check_due_ && *check_due_ <= now)
    check_account();
  steps_.tick();
  finish_if_done();
  if (!deadline_.has_run_out(now))
    return;
  deadline_.stop();
  const venues::request_failed failure{0, 0, venues::disposition::unknown,
                                       std::string{"no answer to the "} + (is_logged_in() ? "subscription" : "login") +
                                           " within " + std::to_string(link_.config().query_deadline.count()) + " ms"};
  is_logged_in() ? steps_.repeat(subscription_step, failure) : link_.fail_setup(failure);
}

} // namespace cafnode::okx
