#include "chaos/run/exchange_desk.hpp"

#include "chaos/plan/catalogue.hpp"

#include <boost/json.hpp>
#include <fmt/format.h>

#include <utility>

namespace cafnode::chaos {

namespace json = boost::json;

namespace {

constexpr std::string_view type_head = "exchange_";
constexpr int done = 200;

/// As the simulator takes it: what is counted stands beside the params, numbers are numbers.
json::object fault_body(const fault_order& order, const std::string& account) {
  json::object params;
  json::object body{{"type", order.type.substr(type_head.size())}};
  body["target"] = account.empty() ? "all" : account;
  for (const auto& known : find_fault_kind(order.type)->params) {
    const auto text = value_of(order, known.name);
    if (known.name == "status" && text == "0") // the simulator knows the venue's own
      continue;
    if (known.name == "method" && text == "all")
      continue;
    const json::value value = known.type == param_type::count ? json::value(std::stoll(text)) : json::value(text);
    (known.name == "count" ? body : params)[known.name] = value;
  }
  body["params"] = std::move(params);
  if (order.lasts.count() > 0)
    body["for_ms"] = order.lasts.count();
  return body;
}

std::string text_at(const json::value& object, std::string_view name) {
  return std::string{object.as_object().at(name).as_string()};
}

} // namespace

std::optional<std::uint64_t> exchange_desk::begin(const fault_order& order, const std::string& account,
                                                  std::string& trouble) {
  auto wanted = fault_body(order, account);
  if (!who_.run.empty()) {
    wanted["run"] = who_.run;
    wanted["lease_ms"] = who_.lease.count();
  }
  const auto answer = call("POST", "/faults", json::serialize(wanted));
  const auto& body = answer.body.as_object();
  if (answer.status != done) {
    trouble = text_at(answer.body, "error");
    return std::nullopt;
  }
  const bool strikes_once = find_fault_kind(order.type)->course == course_of::once;
  if (strikes_once && body.at("hit").to_number<std::uint64_t>() == 0) {
    trouble = "the exchange has no connection of " + (account.empty() ? std::string{"anybody"} : account);
    return std::nullopt;
  }
  return strikes_once ? 0 : body.at("id").to_number<std::uint64_t>();
}

void exchange_desk::end(std::uint64_t fault) {
  static_cast<void>(call("DELETE", fmt::format("/faults/{}", fault)));
}

std::size_t exchange_desk::active() {
  const auto answer = call("GET", "/faults");
  const auto* all = answer.body.if_array();
  return all == nullptr ? 1 : all->size();
}

std::vector<exchange_desk::open_order> exchange_desk::open_orders(const std::string& account) {
  std::vector<open_order> orders;
  const auto answer = call("GET", account.empty() ? std::string{"/orders"} : "/orders?account=" + account);
  if (!answer.body.is_array())
    return orders; // nobody answers
  for (const auto& order : answer.body.get_array())
    orders.push_back({text_at(order, "order_id"), text_at(order, "label"), text_at(order, "instrument_name")});
  return orders;
}

bool exchange_desk::fill(const std::string& order_id, const std::string& amount) {
  return call("POST", "/market", fmt::format(R"({{"action":"fill","order_id":"{}","amount":{}}})", order_id, amount))
             .status == done;
}

void exchange_desk::set_price(const std::string& instrument, const std::string& price, const std::string& liquidity,
                              std::string_view trouble) {
  json::object move{{"action", "price"}, {"instrument", instrument}, {"price", price}};
  if (liquidity != "0") // the simulator refuses the whole move for an amount of zero
    move["liquidity"] = liquidity;
  if (!trouble.empty())
    move[trouble] = true;
  call("POST", "/market", json::serialize(move));
}

void exchange_desk::set_balance(const std::string& account, const std::string& currency, const std::string& amount) {
  call("POST", "/market",
       json::serialize(
           json::object{{"action", "balance"}, {"account", account}, {"currency", currency}, {"amount", amount}}));
}

void exchange_desk::stop_funding(const std::string& instrument) {
  call("POST", "/market",
       json::serialize(json::object{{"action", "price"}, {"instrument", instrument}, {"funding_rate", "0"}}));
}

void exchange_desk::set_expiry(const std::string& instrument, base::duration after) {
  const auto after_ms = std::chrono::floor<std::chrono::milliseconds>(after).count();
  call("POST", "/market",
       json::serialize(json::object{{"action", "price"}, {"instrument", instrument}, {"expires_in_ms", after_ms}}));
}

exchange_desk::books_row exchange_desk::books(const std::string& account, const std::string& instrument) {
  const auto answer = call("GET", fmt::format("/books?account={}&instrument={}", account, instrument));
  const auto* rows = answer.body.if_array();
  if (rows == nullptr || rows->empty())
    return {};
  const auto number = [&row = rows->front()](std::string_view name) {
    return base::numeric::parse(text_at(row, name)).value();
  };
  return {number("size"), number("realized_profit") + number("open_profit") - number("fees") + number("funding"),
          text_at(rows->front(), "currency"), number("mark_price")};
}

bool exchange_desk::cancel(const std::string& order_id) {
  return call("POST", "/market", fmt::format(R"({{"action":"cancel","order_id":"{}","reason":"by others"}})", order_id))
             .status == done;
}

sim::control_answer exchange_desk::call(std::string method, const std::string& path, std::string body) {
  sim::http_call call;
  call.method = std::move(method);
  call.aim_at(path);
  call.headers = {{"host", "localhost"}};
  call.body = std::move(body);
  return ask_(call);
}

} // namespace cafnode::chaos
