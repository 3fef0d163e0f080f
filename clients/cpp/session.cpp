#include "clients/cpp/session.hpp"

#include "clients/cpp/request_tries.hpp"

#include <algorithm>
#include <cstdio>

namespace cafnode::strategy {

namespace {

constexpr std::chrono::milliseconds response_grace{500}; // a node answers by timeout_ms; this is for the way back
constexpr std::chrono::seconds move_wait{3};             // for the responses to new orders; the budget may take 2 s
constexpr std::chrono::seconds market_grace{2};          // for the next node to go on with a channel
constexpr std::chrono::seconds timeout_max{60};

void tell_former_nodes(const std::shared_ptr<standby>& teller, const welcome& login, const node_list& nodes) {
  if (teller && login.lease)
    for (const auto index : nodes.holders_besides(login.node, steady::now()))
      teller->tell_of_move(index, steady::now() + std::chrono::milliseconds{login.lease_ms});
}

bool says_first(const json::object& params) {
  const auto* first = params.if_contains("first");
  return first != nullptr && *first == true;
}

/// Whether only the holder of an exclusive key may ask for it.
bool is_fenced(std::string_view method) {
  return (method.starts_with("order.") && method != "order.get") || method == "state.save" ||
         method == "account.set_leverage";
}

json::object renewal_params(const key_hold& hold) {
  json::object params;
  if (hold.is_exclusive())
    params["lease"] = hold.lease();
  return params;
}

error bad_option(std::string text) {
  return {error_kind::refused, "bad_request", std::move(text)};
}

void warn(const client_options& options, const std::string& text) {
  if (options.warn)
    options.warn(text);
  else
    std::fputs(("cafnode: " + text + "\n").c_str(), stderr);
}

} // namespace

session::session(boost::asio::any_io_executor executor, client_options options)
    : executor_{std::move(executor)}, options_{std::move(options)} {
  if (options_.session.empty())
    options_.session = random_name(6);
  if (options_.copy.empty())
    options_.copy = random_name(6);
}

std::optional<error> session::read_options() {
  if (options_.nodes.empty())
    return bad_option("give the address of at least one node");
  if (options_.timeout.count() <= 0 || options_.timeout > timeout_max)
    return bad_option("timeout is above 0 and at most 60 s");
  std::vector<node_address> addresses;
  for (const auto& each : options_.nodes) {
    auto parsed = parse_address(each);
    if (!parsed)
      return parsed.fault();
    addresses.push_back(std::move(parsed).value());
  }
  nodes_ = node_list{addresses};
  if (std::ranges::none_of(addresses, &node_address::uses_tls))
    return std::nullopt;
  auto tls = make_tls_context(options_.ca_file);
  if (!tls)
    return tls.fault();
  tls_ = std::move(tls).value();
  return std::nullopt;
}

task<outcome<done>> session::start() {
  if (std::exchange(is_started_, true))
    co_return base::failure{bad_option(failure_ ? "this client has ended: make a new one"
                                                : "a client connects once, and changes nodes by itself")};
  bool is_through = false;
  const on_exit cancelled{[this, &is_through] {
    if (!is_through)
      fail({error_kind::login_failed, "not_live", "connect() was cancelled: make a new client"});
  }};
  if (auto why = read_options())
    fail(std::move(*why));
  const bool is_found = co_await find_node(false);
  if (!is_found)
    fail({error_kind::login_failed, "not_live", "no node can be reached: " + faults_});
  co_await shorten_the_way();
  is_through = true;
  if (failure_)
    co_return base::failure{*failure_};
  start_task(executor_, keep_connected(shared_from_this()));
  standby_ = std::make_shared<standby>(executor_, options_,
                                       standby::owner{nodes_, [this] { return nodes_.others_than(login_.node); },
                                                      [this](std::size_t index) { return dial(index); }});
  standby_->start();
  co_return done{};
}

void session::fail(error why) {
  if (!failure_)
    failure_ = std::move(why);
  for (const auto& each : {std::exchange(connection_, {}), std::exchange(candidate_, {})})
    if (each)
      each->close(failure_->text);
  if (standby_)
    standby_->stop();
  changed_.notify_all();
  arrived_.notify_all();
}

task<void> session::stop(bool hands_over) {
  if (std::exchange(is_stopped_, true))
    co_return;
  const bool was_rejected = failure_ && failure_->kind == error_kind::login_failed;
  const auto last = std::exchange(connection_, {});
  const on_exit closing{[&last] {
    if (last)
      last->close("the client is closed");
  }};
  const bool is_lost = !last || !last->is_open();
  fail({error_kind::refused, "not_live", "the client is closed"});
  if (inbox_.hold().is_exclusive() && !was_rejected) {
    co_await leave_key(last, hands_over);
    co_return;
  }
  if (is_lost && !login_.node.empty()) // its node may only have been left
    nodes_.note_login(login_index_, login_, steady::now());
  // A lease ends only when each node that has taken a login has let go of it.
  const auto holders = nodes_.holders_besides(is_lost ? "" : login_.node, steady::now());
  for (const auto index : was_rejected ? node_list::indexes{} : holders) {
    ++logouts_;
    start_task(executor_, log_out_beside(shared_from_this(), index));
  }
  bool is_confirmed = false;
  if (!is_lost)
    is_confirmed = co_await log_out(*last);
  co_await changed_.within(login_wait, [this] { return logouts_ == 0; });
  is_confirmed = is_confirmed && login_.ready;
  const bool has_leased =
      std::ranges::any_of(inbox_.state().orders.open(), [](const auto& each) { return !each.second.protective; });
  if ((is_confirmed && logouts_ == 0 && !has_lost_holder_) || was_rejected || !has_leased || login_.lease_ms == 0)
    co_return;
  const bool are_cancelled = co_await cancel_own_orders(!is_confirmed);
  if (!are_cancelled)
    warn(options_, "no node could confirm the logout: orders may rest until the cluster ends the lease");
}

task<void> session::leave_key(link last, bool hands_over) {
  bool is_done = false;
  if (last && last->is_open())
    is_done = co_await log_out(*last, hands_over);
  const auto order = nodes_.in_turn();
  for (std::size_t turn = 0; turn < order.size() && !is_done; ++turn) {
    const auto address = nodes_.address(order[turn]);
    is_done = co_await leave_key_at(address, tls_, options_, hands_over);
  }
  if (!is_done && inbox_.hold().is_held())
    warn(options_, "no node could confirm the logout: orders may rest until the cluster ends the lease");
}

task<void> session::log_out_beside(std::shared_ptr<session> self, std::size_t index) {
  const auto address = self->nodes_.address(index);
  const bool is_confirmed = co_await log_out_at(address, self->tls_, self->options_);
  self->has_lost_holder_ |= !is_confirmed;
  --self->logouts_;
  self->changed_.notify_all();
}

/// A node that is lost cannot let go of the lease, and its successor would place the orders again.
task<bool> session::cancel_own_orders(bool is_node_lost) {
  std::vector<order> own;
  for (const auto& [id, each] : inbox_.state().orders.open())
    if (!each.protective && placed_.find(id) != nullptr)
      own.push_back(each);
  bool is_done = false;
  auto order = nodes_.in_turn();
  std::ranges::stable_partition(order, [&](std::size_t index) { return (index == login_index_) != is_node_lost; });
  for (std::size_t turn = 0; turn < order.size() && !own.empty() && !is_done; ++turn) {
    const auto address = nodes_.address(order[turn]);
    is_done = co_await log_out_at(address, tls_, options_, own);
  }
  co_return is_done;
}

task<outcome<json::value>> session::call(repeated_call& what) {
  if (!is_started_)
    co_return base::failure{error{error_kind::refused, "not_live", "the client is not connected: await connect()"}};
  const auto deadline = steady::now() + what.timeout;
  const auto* id = what.params.if_contains("id");
  if (what.method == "order.place" && id != nullptr && id->is_string())
    placed_[std::string{id->get_string()}] = true;
  request_tries tries{id != nullptr && id->is_string() ? std::string{id->get_string()} : ""};
  const auto lease = is_fenced(what.method) ? inbox_.hold().lease() : 0;
  for (auto limit = time_limit::at(deadline); steady::now() < deadline;) {
    // A new order that loses its response must be repeated, and a repetition waits for the sweep of a new home.
    const bool is_settled = co_await changed_.until(limit, [this, &what] {
      return failure_ || (connection_ && connection_->is_open() && !(is_leaving_ && says_first(what.params)));
    });
    if (!is_settled || failure_)
      break;
    if (what.is_superseded) {
      tries.supersede();
      break;
    }
    // What the last holder has decided must not pass as the next one's.
    if (lease != 0 && (lease != inbox_.hold().lease() || inbox_.hold().is_lost())) {
      static_cast<void>(tries.take(key_hold::lost_error()));
      break;
    }
    const auto at = connection_;
    const bool was_first = says_first(what.params);
    auto result = co_await try_once(at, what, deadline);
    if (result)
      co_return result;
    if (was_first && result.fault().kind == error_kind::refused && result.fault().sent == "no")
      what.params["first"] = true;
    if (!tries.take(result.fault()))
      break;
    if (result.fault().kind == error_kind::refused && result.fault().reason == "not_master" &&
        nodes_.in_turn().size() > 1 && at == connection_)
      login_.ready = false;
    co_await at->wait_closed(retry_pause);
  }
  co_return base::failure{tries.result(failure_)};
}

task<outcome<json::value>> session::try_once(const link& at, repeated_call& what, steady::time_point deadline) {
  const std::size_t counted = says_first(what.params) ? 1 : 0;
  const bool has_first = what.params.contains("first");
  if (auto* timeout_ms = what.params.if_contains("timeout_ms"))
    *timeout_ms = std::max<std::int64_t>(1, (deadline - steady::now()) / std::chrono::milliseconds{1});
  const bool is_renewal = what.method == "lease.renew";
  const auto lease = inbox_.hold().lease();
  if (is_renewal)
    what.params = renewal_params(inbox_.hold());
  connection::request sent{*at, what.method, what.params};
  if (has_first)
    what.params["first"] = false;
  first_tries_ += counted;
  // To leave would end a lease that ends with its socket.
  const bool is_urgent = standby_ && what.method.starts_with("order.") && !options_.cancel_on_disconnect;
  if (is_urgent)
    standby_->begin_request(at);
  const on_exit ended{[this, counted, is_urgent] {
    first_tries_ -= counted;
    if (is_urgent)
      standby_->end_request();
    if (is_leaving_)
      changed_.notify_all();
  }};
  auto limit = time_limit::at(deadline + response_grace);
  auto result = co_await sent.response(limit);
  if (is_renewal && !result && result.fault().reason == "lease_ended") {
    inbox_.hold().note_ended(lease);
    arrived_.notify_all();
  }
  co_return result;
}

task<void> session::keep_connected(std::shared_ptr<session> self) {
  while (const auto current = self->connection_) {
    const bool is_closed = co_await current->wait_closed(retry_pause);
    if (self->failure_)
      break;
    if (is_closed) {
      co_await self->replace_connection();
      continue;
    }
    if (!self->login_.ready) // it stays in use for cancels until another node is ready
      co_await self->find_node(true);
    co_await self->shorten_the_way();
  }
}

task<void> session::replace_connection() {
  if (connection_->was_unreadable())
    co_return fail({error_kind::refused, "other", connection_->close_reason()});
  warn(options_, "leaving " + login_.node + ": " + connection_->close_reason());
  inbox_.doubt_unlogged();
  nodes_.note_failure(login_index_, steady::now());
  doubt_markets();
  if (auto second = standby_ ? standby_->take() : std::nullopt) {
    co_await go_on_with(std::move(*second));
    co_return;
  }
  inbox_.give_up_doubted_markets();
  while (!failure_) {
    const bool is_found = co_await find_node(false);
    if (is_found)
      break;
    co_await changed_.within(retry_pause, [this] { return failure_.has_value(); });
  }
}

/// Requests wait neither for the subscriptions nor for the lease, which needs a master.
task<void> session::go_on_with(standby::login second) {
  use(second.index, second.link, second.result);
  connection::request renewal{*second.link, "lease.renew", renewal_params(inbox_.hold())};
  const auto subscribed = co_await subscribe(*second.link, second.result);
  if (!subscribed)
    co_return second.link->close(subscribed.fault().text);
  auto limit = time_limit::patient(login_wait);
  const auto renewed = co_await renewal.response(limit);
  const auto lease = read_result(
      renewed, [](const json::value& said) { return read_field<std::optional<std::uint64_t>>(said, "lease"); });
  login_.ready = login_.ready && (lease.has_value() || lease.fault().reason == "lease_ended");
  if (lease) {
    inbox_.note_lease(login_.lease = lease.value());
    nodes_.note_login(second.index, login_, steady::now());
    tell_former_nodes(standby_, login_, nodes_);
  }
}

session::link session::dial(std::size_t index) {
  return std::make_shared<connection>(
      executor_, nodes_.address(index), tls_, [this, index](std::string_view method, const json::value& params) {
        if (method == "gateways")
          nodes_.learn(read_field<std::vector<gateway_entry>>(params, "gateways"), index);
        else
          inbox_.notify(method, params);
      });
}

void session::use(std::size_t index, link at, const welcome& as) {
  if (const auto held = inbox_.hold().lease(); held != 0) // it may have come after the login
    login_.lease = held;
  if (connection_)
    nodes_.note_login(login_index_, login_, steady::now());
  login_index_ = index;
  login_ = as;
  connection_ = std::move(at);
  tell_former_nodes(standby_, login_, nodes_);
  changed_.notify_all();
}

/// The first node that is ready; else one that can still cancel.
task<bool> session::find_node(bool only_if_ready) {
  faults_.clear();
  std::optional<std::size_t> fallback;
  std::set<std::size_t> tried;
  for (bool is_last = false; !is_last && !failure_;) {
    auto untried = nodes_.in_turn(); // a login may tell of more addresses
    std::erase_if(untried, [&tried](std::size_t index) { return tried.contains(index); });
    is_last = untried.empty();
    if (is_last && (only_if_ready || !fallback))
      break;
    const auto index = is_last ? *fallback : *tried.insert(untried.front()).first;
    const auto entered = co_await enter(index, !is_last);
    if (!entered)
      faults_ += (faults_.empty() ? "" : "; ") + nodes_.address(index).url() + ": " + entered.fault().text;
    else if (entered.value())
      co_return true;
    else
      fallback = fallback.value_or(index);
  }
  co_return false;
}

/// Moves to the node that sends the orders of the key's first pool. Without such a home, to the quickest.
task<void> session::shorten_the_way() {
  if (failure_ || !login_.ready || !connection_)
    co_return;
  // A waiting copy stays where it is, so that it does not lose its node together with the holder.
  const bool seeks_home = login_.early && inbox_.hold().is_held();
  const auto pool = seeks_home && !login_.pools.empty() ? login_.pools.front().name : std::string{};
  const auto known = inbox_.state().homes.find(pool);
  auto better = known != inbox_.state().homes.end() ? known->second : "";
  if (const auto trip = connection_->least_round_trip()) {
    nodes_.note_trip(login_index_, *trip, steady::now());
    better = better.empty() ? nodes_.quicker_than(*trip) : better;
  }
  if (better.empty() || better == login_.node || !nodes_.may_seek(better, steady::now()))
    co_return;
  for (const auto index : nodes_.candidates_for(better)) {
    const auto entered = co_await enter(index, true, better);
    if (failure_ || (entered && entered.value()))
      co_return;
  }
  if (nodes_.note_missed(better, steady::now()))
    warn(options_, "orders take a detour: the home of " + pool + " is " + better +
                       ", which is at none of the addresses that answer");
}

task<outcome<bool>> session::enter(std::size_t index, bool only_if_ready, std::string only_at) {
  const auto at = candidate_ = dial(index);
  const on_exit closing{[this, &at] {
    candidate_.reset();
    if (at != connection_)
      at->close("the client has not stayed");
  }};
  const auto given_up = [this, index, &at](const error& why) {
    if ((!is_inconclusive(why) || at->was_unreadable()) && !nodes_.is_hearsay(index))
      fail(why);
    return base::failure{why};
  };
  const auto login = co_await log_in(*at, options_, false, inbox_.hold().lease());
  if (!login) {
    nodes_.note_failure(index, steady::now());
    co_return given_up(login.fault());
  }
  nodes_.note_login(index, login.value(), steady::now());
  inbox_.hold().set_exclusive(login.value().copy.has_value());
  if ((only_if_ready && !login.value().ready) || (!only_at.empty() && only_at != login.value().node))
    co_return false;
  co_await leave();
  const auto subscribed = co_await subscribe(*at, login.value());
  if (!subscribed || failure_)
    co_return given_up(failure_ ? *failure_ : subscribed.fault());
  use(index, at, login.value());
  co_return true;
}

/// Closes the connection once the new orders on it are answered.
task<void> session::leave() {
  const auto former = connection_;
  if (!former || !former->is_open())
    co_return;
  is_leaving_ = true;
  const on_exit ended{[this] { is_leaving_ = false; }};
  co_await changed_.within(move_wait, [this] { return first_tries_ == 0 || !login_.ready || failure_; });
  if (failure_) // `stop` needs it for the logout
    co_return;
  former->close("the client is changing nodes");
  doubt_markets();
}

task<outcome<done>> session::subscribe(connection& at, const welcome& as) {
  auto limit = time_limit::patient(login_wait);
  inbox_.note_login(as);
  if (as.ready) {
    connection::request orders{at, "orders.subscribe", inbox_.resume(),
                               [this](const json::value& result) { inbox_.begin_stream(result); }};
    json::object params;
    params["budget"] = subscribed_.has_budget;
    connection::request status{at, "status.subscribe", params};
    const auto stream = co_await orders.response(limit);
    if (!stream)
      co_return base::failure{stream.fault()};
    const auto told = co_await status.response(limit);
    if (!told)
      co_return base::failure{told.fault()};
  }
  if (as.ready && subscribed_.account) {
    connection::request account{at, "account.subscribe", *subscribed_.account};
    const auto told = co_await account.response(limit);
    if (!told && told.fault().kind != error_kind::refused)
      co_return base::failure{told.fault()};
  }
  if (as.lease)
    inbox_.note_lease(as.lease);
  // Channels that do not exist must not take the places of those that do.
  std::vector<std::pair<topic, json::object>> markets{subscribed_.markets.begin(), subscribed_.markets.end()};
  std::stable_partition(markets.begin(), markets.end(),
                        [this](const auto& each) { return !inbox_.market().is_unknown(each.first); });
  std::deque<connection::request> requests;
  for (const auto& each : markets)
    requests.emplace_back(at, "market.subscribe", each.second);
  for (std::size_t each = 0; each < markets.size(); ++each) {
    const auto result = co_await requests[each].response(limit);
    const auto& which = markets[each].first;
    if (!result && result.fault().kind != error_kind::refused)
      co_return base::failure{result.fault()};
    if (!result)
      inbox_.mark_stale(
          {which.channel, which.exchange, which.instrument, result.fault().reason, result.fault().text, which.period});
  }
  co_return done{};
}

void session::doubt_markets() {
  for (const auto& [channel, params] : subscribed_.markets)
    inbox_.doubt_market(channel);
  start_task(executor_, give_up_markets_later(shared_from_this()));
}

task<void> session::give_up_markets_later(std::shared_ptr<session> self) {
  const bool has_failed = co_await self->changed_.within(market_grace, [&self] { return self->failure_.has_value(); });
  if (!has_failed)
    self->inbox_.give_up_doubted_markets();
}

} // namespace cafnode::strategy
