#include "sim/host/exchange_front.hpp"

#include "runtime/base/invariant.hpp"
#include "runtime/base/json_text.hpp"

#include <fmt/format.h>

#include <chrono>
#include <utility>

namespace cafnode::sim {

namespace {

constexpr std::chrono::milliseconds sessions_every{50};
constexpr std::chrono::milliseconds close_answer_limit{1000};
constexpr int too_many_connections = 429;

std::unique_ptr<host_settings> settings_of(const venue& which, const boost::json::object& given) {
  auto values = which.make_settings();
  const auto why = change_settings(*values, given);
  CAFNODE_INVARIANT(!why, "the simulator was started with settings that its venue refuses");
  return values;
}

void add_accounts(host_services& host) {
  host.keys.add({"sim-key", "sim-key", base::secret{"sim-secret"}});
  for (std::int64_t number = 1; number <= host.options.accounts; ++number) {
    const std::string name = fmt::format("sim-key-{}", number);
    host.keys.add({name, name, base::secret{fmt::format("sim-secret-{}", number)}});
  }
}

std::unique_ptr<dialect> start_dialect(host_services& host, const venue& which, const front_options& options,
                                       exchange_options market) {
  host.logs_address_peaks = options.logs_address_peaks;
  host.logs_requests = options.logs_requests || which.logs_requests;
  add_accounts(host);
  market.seed = options.seed;
  return (options.make_dialect ? options.make_dialect : which.make_dialect)(host, market);
}

} // namespace

exchange_front::exchange_front(const venue& which, front_options options, exchange_options market,
                               const base::clock_source& clock, alarm& bell, audit_log& audit)
    : settings_{settings_of(which, options.settings)},
      host_{*settings_, clock, bell, audit, options.seed},
      script_{std::move(options.script)},
      dialect_{start_dialect(host_, which, options, std::move(market))},
      faults_{host_, *dialect_, which.faults},
      control_{host_, faults_, *dialect_, which} {}

exchange_front::~exchange_front() {
  stop();
}

void exchange_front::start() {
  faults_.schedule(std::exchange(script_, {}));
  tick_due_ = host_.clock.now().steady + std::chrono::milliseconds{host_.options.step_ms};
  host_.arm(tick_due_);
}

void exchange_front::run() {
  for (const std::uint64_t id : std::exchange(gone_, {}))
    host_.clients.erase(id);
  if (stopped_)
    return;
  const auto now = host_.clock.now().steady;
  host_.tasks.run(now);
  if (tick_due_ <= now) {
    tick();
    tick_due_ = host_.clock.now().steady + std::chrono::milliseconds{host_.options.step_ms};
  }
  host_.arm(tick_due_);
}

void exchange_front::stop() {
  if (stopped_)
    return;
  stopped_ = true;
  host_.tasks.clear();
  std::vector<std::shared_ptr<line>> open;
  for (auto& [id, one] : host_.clients)
    open.push_back(one.line);
  for (const auto& each : open) {
    each->close(1001, "going away");
    each->expire_close();
  }
  host_.audit.record("stopped", {});
}

line_limits exchange_front::limits() const {
  return {static_cast<std::size_t>(host_.options.request_bytes_max), 16 * 1024,
          static_cast<std::size_t>(host_.options.outbound_queue_limit)};
}

void exchange_front::welcome(std::shared_ptr<line> fresh, std::string address) {
  const std::uint64_t id = fresh->id();
  client& one = host_.clients[id];
  one.address = std::move(address);
  one.opened = host_.now().steady;
  one.line = std::move(fresh);
  count_connection(host_, one);
}

void exchange_front::on_call(line& from, http_call call) {
  client* one = host_.find(from.id());
  if (one == nullptr)
    return;
  const std::int64_t limit = host_.options.connections_per_ip_max;
  if (limit > 0 && host_.addresses.usage(one->address).open > limit)
    return refuse_upgrade(*one, too_many_connections);
  if (refuse_if_banned(*one))
    return;
  if (call.wants_websocket())
    return on_upgrade(*one, call);
  if (answer_with_error_page(*one, call))
    return;
  ++host_.http_requests;
  dialect_->on_call(*one, call);
}

bool exchange_front::refuse_if_banned(client& from) {
  const auto now = host_.clock.now().steady;
  const auto until = host_.limits.banned_until(from.address, now);
  const auto fault = until ? std::nullopt : host_.faults.strike(fault_type::ban, from.line->id(), "", from.address);
  if (!until && !fault)
    return false;
  note(host_, "request_while_banned", from, {{"address", from.address}});
  if (fault && fault->params.contains("status"))
    from.line->respond(static_cast<int>(fault->number("status", 0)),
                       "<html><body>Not available from this address</body></html>", {{"Content-Type", "text/html"}});
  else
    dialect_->refuse_banned(from, until.value_or(now) - now);
  return true;
}

/// As a load balancer in front of the exchange would.
bool exchange_front::answer_with_error_page(client& from, const http_call& call) {
  const auto* fault = host_.faults.look(fault_type::http_error, from.line->id(), "", from.address);
  if (fault == nullptr || !call.path.starts_with(fault->text("path", "")))
    return false;
  const auto status = static_cast<int>(fault->number("status", 503));
  const std::string body = fault->text("body", fmt::format("<html><body><h1>{}</h1></body></html>", status));
  host_.faults.strike(fault_type::http_error, from.line->id(), "", from.address);
  note(host_, "http_error_sent", from, {{"status", status}});
  from.line->respond(status, body, {{"Content-Type", "text/html"}});
  return true;
}

void exchange_front::on_upgrade(client& from, const http_call& call) {
  auto opened = dialect_->on_upgrade(from, call);
  if (!opened)
    return;
  const std::uint64_t id = from.line->id();
  if (host_.faults.strike(fault_type::ignore_upgrade, id, ""))
    return; // accepted, and never a word
  if (const auto refused = host_.faults.strike(fault_type::refuse_upgrade, id, "", from.address))
    return refuse_upgrade(from, static_cast<int>(refused->number("status", 503)), refused->number("retry_after_s", 0));
  from.line->upgrade(call, host_.now().wall);
  from.ws = std::move(opened);
  note(host_, "opened", from, {{"peer", from.line->peer()}, {"tls", from.line->is_encrypted()}});
  faults_.settle(from);
}

void exchange_front::refuse_upgrade(client& from, int status, std::int64_t retry_after_s) {
  note(host_, "upgrade_refused", from, {{"status", status}, {"peer", from.line->peer()}});
  from.line->refuse(status, retry_after_s);
}

void exchange_front::on_message(line& from, std::string_view text) {
  client* one = host_.find(from.id());
  if (one == nullptr || !one->ws)
    return;
  ++one->ws->requests;
  dialect_->on_message(*one, text);
}

void exchange_front::on_oversized(line& from) {
  if (client* one = host_.find(from.id()))
    dialect_->on_oversized(*one);
}

void exchange_front::on_too_slow(line& from) {
  if (client* one = host_.find(from.id()))
    note(host_, "too_slow", *one, {{"queued_bytes", from.queued_bytes()}});
  from.close(static_cast<int>(host_.options.too_slow_close_code), "connection_too_slow");
}

void exchange_front::on_closed(line& from, const close_report& why) {
  client* one = host_.find(from.id());
  if (one == nullptr)
    return;
  host_.addresses.disconnect(one->address);
  gone_.push_back(from.id());
  if (!one->ws)
    return;
  const std::string_view reason = base::is_utf8(why.reason) ? std::string_view{why.reason} : std::string_view{"?"};
  note(host_, "closed", *one, {{"code", why.code}, {"reason", reason}, {"by", why.by}});
  ++host_.sessions_closed;
  host_.beats_of_closed.add(one->ws->beats);
  dialect_->on_closed(*one, stopped_);
}

void exchange_front::tick() {
  const base::moment now = host_.now();
  dialect_->step(now);
  faults_.tick();
  if (now.steady < sessions_due_)
    return;
  sessions_due_ = now.steady + sessions_every;
  dialect_->watch_sessions();
  watch_lines(now.steady);
}

void exchange_front::watch_lines(base::time_point now) {
  std::vector<std::uint64_t> ids; // a close changes the map
  for (const auto& [id, one] : host_.clients)
    if (!one.ws || !one.line->is_open())
      ids.push_back(id);
  for (const std::uint64_t id : ids)
    if (client* one = host_.find(id))
      watch_line(*one, now);
}

void exchange_front::watch_line(client& one, base::time_point now) {
  const auto age = now - one.opened;
  const bool silent = !one.line->has_spoken() && age > std::chrono::milliseconds{host_.options.handshake_timeout_ms};
  if (one.line->is_open() && (silent || age > std::chrono::milliseconds{host_.options.http_recycle_ms}))
    return one.line->finish("server");
  if (one.line->is_open())
    return;
  if (one.closing_since == base::time_point{})
    one.closing_since = now;
  if (now - one.closing_since > close_answer_limit)
    one.line->expire_close();
}

} // namespace cafnode::sim
