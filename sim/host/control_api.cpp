#include "sim/host/control_api.hpp"

#include "sim/host/exact_json.hpp"
#include "sim/host/json_params.hpp"
#include "sim/host/query_text.hpp"

#include <boost/json/array.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>

namespace cafnode::sim {

namespace json = boost::json;

namespace {

control_answer wrong(int status, std::string_view why) {
  return {status, json::object{{"error", why}}};
}

json::value index() {
  return json::object{
      {"GET /status", "counts and uptime"},
      {"GET /connections", "open WebSockets: id, peer, account, subscriptions, heartbeats"},
      {"GET /heartbeats", "per connection: asked, answered, late, worst answer"},
      {"GET /accounts", "names, connections, tokens"},
      {"GET /addresses", "per peer address: open connections, peaks and totals of connections and requests"},
      {"POST /keys", "{account, client_id, client_secret, addresses, passphrase}: one more key, or a new secret"},
      {"DELETE /keys/CLIENT_ID", "revokes a key, and closes the connections that use it"},
      {"GET /orders?account=NAME&label=LABEL", "open orders, of all accounts unless one is named"},
      {"GET /labels_used_twice", "labels of more than one order: empty when each order was placed once"},
      {"GET /faults", "what is under way"},
      {"POST /faults", "{type, target, params, count, for_ms, run, lease_ms}"},
      {"POST /faults/renew", "{run}: it is still there, and its faults last on for their leases"},
      {"DELETE /faults, /faults?run=RUN, /faults/ID", "ends all, those of a run, or one"},
      {"POST /kill", "{target, how: rst|fin|code, code, reason}"},
      {"POST /market", "{action: fill|cancel, order_id, amount, reason}: as others on the market would; "
                       "{action: fill_partly, count, amount}: so many trades with resting orders; "
                       "{action: price|release, instrument, price, mark, index, last, liquidity, funding_rate}; "
                       "{action: balance, account, currency, amount}"},
      {"GET /books?account=NAME&instrument=NAME", "positions with entry price, profit, fees, funding and margin"},
      {"GET /settings, POST /settings", "the settings; some only matter to new connections"},
  };
}

std::int64_t micros(base::duration span) {
  return std::chrono::duration_cast<std::chrono::microseconds>(span).count();
}

json::object beats_of(const socket_session& one) {
  return {{"asked", one.beats.asked},
          {"answered", one.beats.answered},
          {"late", one.beats.late},
          {"waiting", one.awaits_heartbeat()},
          {"worst_answer_us", micros(one.beats.worst_answer)},
          {"interval_s", std::chrono::duration_cast<std::chrono::seconds>(one.heartbeat_interval()).count()}};
}

json::value list_addresses(const address_table& addresses) {
  json::array out;
  for (const auto& [address, used] : addresses.all())
    out.push_back(json::object{{"address", address},
                               {"open", used.open},
                               {"peak_connections", used.peak_connections},
                               {"peak_requests", used.peak_requests},
                               {"total_connections", used.total_connections},
                               {"total_requests", used.total_requests}});
  return out;
}

/// No value: `addresses` is there, and is not a list of at most 1,000 IP addresses.
std::optional<std::vector<std::string>> read_allow_list(const json::object& body) {
  constexpr std::size_t addresses_max = 1000;
  std::vector<std::string> out;
  const auto* given = body.if_contains("addresses");
  if (given == nullptr)
    return out;
  if (!given->is_array() || given->get_array().size() > addresses_max)
    return std::nullopt;
  for (const auto& one : given->get_array()) {
    if (!one.is_string() || !is_ip_address(one.get_string().c_str()))
      return std::nullopt;
    out.emplace_back(one.get_string().c_str());
  }
  return out;
}

json::object describe_order(const order_report& one) {
  json::object out{{"order_id", one.order_id},
                   {"account", one.account},
                   {"label", one.label},
                   {"instrument_name", one.instrument},
                   {"connection", one.connection},
                   {"amount", marked_number(one.amount.to_string())},
                   {"filled_amount", marked_number(one.filled.to_string())}};
  if (!one.trigger_price.is_zero())
    out["trigger_price"] = marked_number(one.trigger_price.to_string());
  if (!one.stop_id.empty())
    out["stop_id"] = one.stop_id;
  return out;
}

json::object describe_position(const position_report& one) {
  return {{"account", one.account},
          {"instrument", one.instrument},
          {"style", one.style},
          {"currency", one.currency},
          {"size", one.size.to_string()},
          {"entry_price", one.entry_price.to_string()},
          {"mark_price", one.mark_price.to_string()},
          {"realized_profit", one.realized_profit.to_string()},
          {"open_profit", one.open_profit.to_string()},
          {"fees", one.fees.to_string()},
          {"base_fees", one.base_fees.to_string()},
          {"funding", one.funding.to_string()},
          {"leverage", one.margin.leverage.to_string()},
          {"initial_margin", one.margin.initial.to_string()},
          {"maintenance_margin", one.margin.maintenance.to_string()},
          {"liquidation_price", one.margin.liquidation_price.to_string()}};
}

std::optional<numeric> number_param(const json::object& body, std::string_view name) {
  const auto* given = body.if_contains(name);
  return given == nullptr ? std::nullopt : decimal_of(*given);
}

} // namespace

control_answer control_api::serve(const http_call& call) {
  if (!call.is_for_loopback())
    return wrong(403, "only requests to localhost, 127.0.0.1 or [::1], from there, are served");
  if (call.method == "GET")
    return get(call.path, read_query(call.query));
  if (call.method == "DELETE")
    return remove(call.path, read_query(call.query));
  if (call.method != "POST")
    return wrong(405, "GET, POST and DELETE are known");
  const auto body = call.body.empty() ? std::optional<json::value>{json::object{}} : parse_json(call.body);
  if (!body || !body->is_object())
    return wrong(400, "the body must be a JSON object");
  return post(call.path, body->get_object());
}

control_answer control_api::get(std::string_view path, const json::object& query) {
  if (path == "/")
    return {200, index()};
  if (path == "/status") {
    auto state = status();
    state.as_object()["http_requests"] = host_.http_requests;
    return {200, std::move(state)};
  }
  if (path == "/connections" || path == "/heartbeats")
    return {200, list_connections(path == "/heartbeats")};
  if (path == "/addresses")
    return {200, list_addresses(host_.addresses)};
  if (path == "/accounts")
    return {200, list_accounts()};
  if (path == "/faults")
    return {200, list_faults()};
  if (path == "/orders")
    return list_orders(query);
  if (path == "/books")
    return list_books(query);
  if (path == "/labels_used_twice")
    return {200, list_labels_used_twice()};
  if (path == "/settings")
    return {200, parse_json(print_values(host_.options)).value_or(nullptr)};
  return wrong(404, "unknown path; GET / lists what there is");
}

control_answer control_api::post(std::string_view path, const json::object& body) {
  if (path == "/faults")
    return add_fault(body);
  if (path == "/faults/renew")
    return renew(body);
  if (path == "/keys")
    return put_key(body);
  if (path == "/kill")
    return kill(body);
  if (path == "/market")
    return move_market(body);
  if (path == "/settings")
    return change_settings(body);
  return wrong(404, "unknown path; GET / lists what there is");
}

control_answer control_api::remove(std::string_view path, const json::object& query) {
  if (constexpr std::string_view keys = "/keys/"; path.starts_with(keys))
    return revoke_key(path.substr(keys.size()));
  if (query.contains("run") && path == "/faults") {
    const auto run = text_param(query, "run").value_or("");
    return run.empty() ? wrong(400, "'run' names nobody: without it all faults end")
                       : control_answer{200, json::object{{"ended", faults_.remove_run(run)}}};
  }
  if (path == "/faults")
    return {200, json::object{{"ended", faults_.remove_all()}}};
  constexpr std::string_view prefix = "/faults/";
  const std::string_view number = path.substr(std::min(prefix.size(), path.size()));
  if (!path.starts_with(prefix) || number.empty() || number.size() > 18 ||
      number.find_first_not_of("0123456789") != std::string_view::npos)
    return wrong(404, "DELETE takes /faults, /faults/ID or /keys/CLIENT_ID");
  return faults_.remove(std::stoull(std::string{number})) ? control_answer{200, json::object{{"ended", 1}}}
                                                          : wrong(404, "no such fault is under way");
}

json::value control_api::list_connections(bool only_heartbeats) const {
  json::array out;
  for (const auto& [id, one] : host_.clients) {
    if (!one.ws || !one.line->is_open())
      continue;
    json::object line = only_heartbeats ? beats_of(*one.ws) : json::object{{"heartbeat", beats_of(*one.ws)}};
    line["id"] = id;
    line["account"] = one.account();
    line["peer"] = one.line->peer();
    if (!only_heartbeats) {
      json::array channels;
      for (const auto& heard : dialect_.channels_of(one))
        channels.emplace_back(heard);
      line["client_name"] = one.ws->client_name;
      line["client_id"] = one.ws->client_id;
      line["cancel_on_disconnect"] = one.ws->cancel_on_disconnect;
      line["requests"] = one.ws->requests;
      line["frames_sent"] = one.line->frames_sent();
      line["queued_bytes"] = one.line->queued_bytes();
      line["age_ms"] = micros(host_.now().steady - one.opened) / 1000;
      line["channels"] = std::move(channels);
    }
    out.push_back(std::move(line));
  }
  return out;
}

json::value control_api::list_accounts() const {
  json::array out;
  for (const auto& account : host_.keys.all()) {
    std::int64_t connections = 0;
    for (const auto& [id, one] : host_.clients)
      connections += one.line->is_open() && one.account() == account.name ? 1 : 0;
    out.push_back(json::object{{"name", account.name},
                               {"client_id", account.client_id},
                               {"connections", connections},
                               {"revoked", account.is_revoked}});
  }
  return out;
}

json::value control_api::list_faults() const {
  json::array out;
  for (const auto& fault : host_.faults.active())
    out.push_back(describe_fault(fault));
  return out;
}

json::value control_api::status() const {
  std::uint64_t open = 0;
  beat_counts beats = host_.beats_of_closed;
  for (const auto& [id, one] : host_.clients) {
    if (!one.ws || !one.line->is_open())
      continue;
    ++open;
    beats.add(one.ws->beats);
  }
  return json::object{{"venue", venue_.name},
                      {"connections", open},
                      {"connections_closed", host_.sessions_closed},
                      {"heartbeats", json::object{{"asked", beats.asked},
                                                  {"answered", beats.answered},
                                                  {"late", beats.late},
                                                  {"worst_answer_us", micros(beats.worst_answer)}}},
                      {"tokens", dialect_.tokens()},
                      {"faults", host_.faults.active().size()},
                      {"tasks", host_.tasks.size()},
                      {"t_us", host_.audit.now_us()},
                      {"audit_lines", host_.audit.lines()},
                      {"audit_lines_lost", host_.audit.lines_lost()}};
}

control_answer control_api::list_orders(const json::object& query) {
  if (dialect_.market() == nullptr)
    return wrong(501, "this exchange cannot be looked into");
  const auto account = text_param(query, "account");
  const auto label = text_param(query, "label");
  json::array out;
  for (const auto& order : dialect_.market()->open_orders())
    if ((!account || *account == order.account) && (!label || *label == order.label))
      out.push_back(describe_order(order));
  return {200, std::move(out)};
}

json::value control_api::list_labels_used_twice() const {
  json::array out;
  if (dialect_.market() != nullptr)
    for (const auto& one : dialect_.market()->labels_used_twice())
      out.push_back(json::object{{"account", one.account}, {"label", one.label}, {"uses", one.uses}});
  return out;
}

control_answer control_api::add_fault(const json::object& body) {
  const auto spec = read_fault(body, venue_.faults);
  if (!spec)
    return wrong(400, spec.fault());
  const auto outcome = faults_.apply(spec.value());
  if (!outcome)
    return wrong(400, outcome.fault());
  return {200, json::object{{"id", outcome.value().id}, {"hit", outcome.value().hit}}};
}

control_answer control_api::renew(const json::object& body) {
  const auto run = text_param(body, "run").value_or("");
  if (run.empty())
    return wrong(400, "'run' names whose faults last on");
  return {200, json::object{{"renewed", faults_.renew(run)}}};
}

control_answer control_api::kill(json::object body) {
  json::object fault{{"type", "close"}};
  if (auto* target = body.if_contains("target"))
    fault["target"] = *target;
  body.erase("target");
  if (!body.contains("how") && !body.contains("code"))
    body["how"] = "rst";
  fault["params"] = std::move(body);
  return add_fault(fault);
}

control_answer control_api::move_market(const json::object& body) {
  if (dialect_.market() == nullptr)
    return wrong(501, "this exchange cannot be looked into");
  const auto action = text_param(body, "action").value_or("");
  if (action == "price" || action == "release")
    return move_price(body, action == "release");
  if (action == "balance")
    return set_balance(body);
  if (action == "fill_partly")
    return fill_partly(body);
  const auto id = text_param(body, "order_id");
  if ((action != "fill" && action != "cancel") || !id)
    return wrong(400, "'action' must be fill or cancel, and 'order_id' names an open order; or price, release, "
                      "balance or fill_partly");
  const auto* given = body.if_contains("amount");
  const auto amount = given == nullptr ? numeric{} : decimal_of(*given).value_or(numeric::scaled(-1, 8));
  if (amount < numeric{})
    return wrong(400, "'amount' must be a number that is not negative; without it the whole order is filled");
  const bool done =
      action == "fill"
          ? dialect_.market()->fill_order(*id, amount, host_.now())
          : dialect_.market()->cancel_order(*id, text_param(body, "reason").value_or("risk_mitigation"), host_.now());
  dialect_.publish();
  return done ? control_answer{200, json::object{{"done", true}}} : wrong(404, "no such open order");
}

control_answer control_api::fill_partly(const json::object& body) {
  constexpr std::int64_t count_max = 10'000;
  const auto count = number_param(body, "count").value_or(numeric{});
  if (count < whole(1) || count > whole(count_max) || !count.is_multiple_of(whole(1)))
    return wrong(400, fmt::format("'count' must be a whole number from 1 to {}", count_max));
  const auto amount = number_param(body, "amount").value_or(numeric{});
  if (amount <= numeric{})
    return wrong(400, "'amount' must be a number above 0");
  const auto made = dialect_.market()->fill_partly(static_cast<std::size_t>(count.whole_part()), amount, host_.now());
  dialect_.publish();
  return {200, json::object{{"trade_ids", json::array(made.begin(), made.end())}}};
}

control_answer control_api::move_price(const json::object& body, bool releases) {
  for (const std::string name : {"price", "mark", "index", "last", "liquidity"})
    if (const auto value = number_param(body, name).value_or(numeric{});
        body.contains(name) && (value <= numeric{} || value > whole(1'000'000'000'000)))
      return wrong(400, "'" + name + "' must be a number above 0, and at most 1e12");
  const auto rate = number_param(body, "funding_rate");
  if (body.contains("funding_rate") && (!rate || absolute(*rate) > whole(1)))
    return wrong(400, "'funding_rate' must be a number from -1 to 1");
  const auto expires_in = number_param(body, "expires_in_ms");
  if (body.contains("expires_in_ms") &&
      (!expires_in || *expires_in < numeric{} || *expires_in > whole(1'000'000'000'000)))
    return wrong(400, "'expires_in_ms' must be a number from 0 to 1e12");
  for (const std::string name : {"gap", "fails_stops"})
    if (body.contains(name) && !body.at(name).is_bool())
      return wrong(400, "'" + name + "' must be true or false");
  const auto is_set = [&body](std::string_view name) { return body.contains(name) && body.at(name).get_bool(); };
  const auto price = [&body](std::string_view name) {
    return number_param(body, body.contains(name) ? name : "price");
  };
  const price_move move{text_param(body, "instrument").value_or(""),
                        price("mark"),
                        price("index"),
                        price("last"),
                        rate,
                        number_param(body, "liquidity").value_or(numeric{}),
                        releases,
                        expires_in ? std::optional{expires_in->whole_part()} : std::nullopt,
                        is_set("gap"),
                        is_set("fails_stops")};
  if (!dialect_.market()->move_price(move, host_.now()))
    return wrong(404,
                 expires_in ? "no such 'instrument' is listed, or the venue is not Deribit" : "no such 'instrument'");
  dialect_.publish();
  return {200, json::object{{"done", true}}};
}

control_answer control_api::set_balance(const json::object& body) {
  const auto account = text_param(body, "account").value_or("");
  const auto amount = number_param(body, "amount");
  if (!amount || *amount < numeric{})
    return wrong(400, "'amount' must be a number that is not negative");
  if (std::ranges::count(host_.keys.all(), account, &account_entry::name) == 0)
    return wrong(404, "no such 'account'");
  if (!dialect_.market()->set_balance(account, text_param(body, "currency").value_or(""), *amount))
    return wrong(404, "no such 'currency'");
  return {200, json::object{{"done", true}}};
}

control_answer control_api::list_books(const json::object& query) {
  if (dialect_.market() == nullptr)
    return wrong(501, "this exchange cannot be looked into");
  const auto account = text_param(query, "account");
  const auto instrument = text_param(query, "instrument");
  json::array out;
  for (const auto& each : dialect_.market()->positions())
    if ((!account || *account == each.account) && (!instrument || *instrument == each.instrument))
      out.push_back(describe_position(each));
  return {200, std::move(out)};
}

control_answer control_api::put_key(const json::object& body) {
  constexpr std::size_t text_max = 256;
  for (const std::string_view name : {"account", "client_id", "client_secret"})
    if (const auto size = text_param(body, name).value_or("").size(); size == 0 || size > text_max)
      return wrong(400, "'" + std::string{name} + "' must be a text of 1 to 256 bytes");
  auto addresses = read_allow_list(body);
  if (!addresses)
    return wrong(400, "'addresses' must be a list of at most 1000 IP addresses");
  account_entry key{*text_param(body, "account"), *text_param(body, "client_id"),
                    base::secret{*text_param(body, "client_secret")}, false, std::move(*addresses)};
  if (const auto passphrase = text_param(body, "passphrase")) {
    if (passphrase->empty() || passphrase->size() > text_max)
      return wrong(400, "'passphrase' must be a text of 1 to 256 bytes");
    key.passphrase = base::secret{*passphrase};
  }
  const auto fault = host_.keys.put(std::move(key));
  return fault ? wrong(400, *fault) : control_answer{200, json::object{{"done", true}}};
}

control_answer control_api::revoke_key(std::string_view client_id) {
  constexpr int policy_violation = 1008;
  if (!host_.keys.revoke(client_id))
    return wrong(404, "no such key");
  dialect_.on_key_revoked(client_id);
  std::vector<std::shared_ptr<line>> users; // a close changes the map
  for (const auto& [id, one] : host_.clients)
    if (one.ws && one.ws->client_id == client_id && one.line->is_open())
      users.push_back(one.line);
  for (const auto& each : users)
    each->close(policy_violation, "key revoked");
  return {200, json::object{{"closed", users.size()}}};
}

control_answer control_api::change_settings(const json::object& body) {
  if (const auto why = sim::change_settings(host_.options, body))
    return wrong(400, *why);
  host_.audit.record("settings_changed", body);
  return get("/settings", {});
}

} // namespace cafnode::sim
