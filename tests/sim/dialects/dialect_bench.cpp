#include "tests/sim/dialects/dialect_bench.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <cstdlib>
#include <fstream>
#include <sstream>

namespace cafnode::sim::dialect_test {

namespace {

virtual_options options_of(std::string venue, object settings, std::int64_t market_tick_ms) {
  virtual_options options;
  options.venue = std::move(venue);
  options.front.settings = std::move(settings);
  options.travel = {1ms, 1ms};
  options.own.market_tick_ms = market_tick_ms;
  return options;
}

void compare(const json& real, const json& ours, const std::string& path, texts& found) {
  if (real.kind() != ours.kind()) {
    found.push_back("type " + path);
  } else if (real.is_array() && !real.get_array().empty()) {
    if (ours.get_array().empty())
      found.push_back("empty " + path);
    else
      compare(real.at(0), ours.at(0), path, found);
  } else if (real.is_object() && !path.ends_with("cumFeeDetail")) { // Bybit's, whose keys are coins
    for (const auto& each : real.get_object()) {
      if (const json* same = ours.get_object().if_contains(each.key()))
        compare(each.value(), *same, path + "/" + each.key_c_str(), found);
      else
        found.push_back("lacks " + path + "/" + each.key_c_str());
    }
    for (const auto& each : ours.get_object())
      if (!real.get_object().contains(each.key()))
        found.push_back("adds " + path + "/" + each.key_c_str());
  }
}

} // namespace

std::string text_at(const json& in, std::string_view pointer) {
  boost::json::error_code failed;
  const json* found = in.find_pointer(pointer, failed);
  if (found == nullptr)
    return "absent";
  return found->is_string() ? std::string{found->get_string()} : boost::json::serialize(*found);
}

texts column(const json& rows, std::string_view pointer) {
  texts all;
  for (const json& each : rows.as_array())
    all.push_back(text_at(each, pointer));
  return all;
}

void peer::on_text(std::string_view text) {
  boost::json::error_code failed;
  json read = boost::json::parse(text, failed);
  frames.push_back(failed ? json(text) : std::move(read));
}

json peer::frames_of(std::string_view topic) const {
  boost::json::array all;
  for (const json& each : frames)
    if (text_at(each, topic_at) == topic && !each.as_object().contains("event"))
      all.push_back(each);
  return all;
}

json peer::rows(std::string_view topic) const {
  boost::json::array all;
  const json pushed = frames_of(topic);
  for (const json& each : pushed.as_array())
    all.insert(all.end(), each.at("data").as_array().begin(), each.at("data").as_array().end());
  return all;
}

json real_frame(const std::string& name, int line) {
  const char* folder = std::getenv("CAFNODE_FRAMES");
  REQUIRE(folder != nullptr);
  std::ifstream file{std::string{folder} + "/" + name};
  std::string text;
  for (int i = 0; i <= line; ++i)
    REQUIRE_MESSAGE(static_cast<bool>(std::getline(file, text)), "no frame in ", name);
  return boost::json::parse(text);
}

texts differences(const json& real, const json& ours) {
  texts found;
  compare(real, ours, "", found);
  return found;
}

dialect_bench::dialect_bench(std::string venue, std::string topic_at, object settings, std::int64_t market_tick_ms)
    : exchange{options_of(std::move(venue), std::move(settings), market_tick_ms)}, topic_at_{std::move(topic_at)} {
  http = &connect();
}

peer& dialect_bench::connect(const std::string& address) {
  peer& made = peers.emplace_back();
  made.topic_at = topic_at_;
  made.line = exchange.connect(made, address);
  return made;
}

peer& dialect_bench::open(const std::string& path) {
  peer& made = connect();
  made.line->upgrade(path);
  exchange.pass(pause);
  return made;
}

json dialect_bench::ask(peer& on, const json& request) {
  const std::size_t before = on.frames.size();
  REQUIRE(on.line->send(request.is_string() ? std::string{request.get_string()} : boost::json::serialize(request)));
  exchange.pass(pause);
  for (std::size_t i = before; i < on.frames.size(); ++i)
    if (text_at(on.frames[i], topic_at_) == "absent" || on.frames[i].as_object().contains("event"))
      return on.frames[i];
  return nullptr;
}

json dialect_bench::call(const http_call& what) {
  if (http->has_ended)
    http = &connect();
  http->body = "null";
  http->line->call(what);
  exchange.pass(pause);
  boost::json::error_code failed;
  return boost::json::parse(http->body, failed);
}

void dialect_bench::fill(const std::string& id, std::string_view amount) {
  object body{{"action", "fill"}, {"order_id", id}};
  if (amount != "0")
    body["amount"] = boost::json::parse(amount);
  control("/market", body);
  exchange.pass(pause);
}

control_answer dialect_bench::try_control(const std::string& target, const object& body) {
  http_call made;
  made.method = body.empty() ? "GET" : "POST";
  made.aim_at(target);
  made.headers = {{"host", "localhost"}};
  made.body = boost::json::serialize(body);
  return exchange.control(made);
}

void dialect_bench::control(const std::string& path, const object& body) {
  const control_answer answer = try_control(path, body);
  REQUIRE_MESSAGE(answer.status < 300, boost::json::serialize(answer.body));
}

void dialect_bench::fault(std::string_view type, object params, std::int64_t count) {
  object body{{"type", type}, {"params", std::move(params)}};
  if (count > 0)
    body["count"] = count;
  control("/faults", body);
}

std::size_t dialect_bench::audited(std::string_view kind) const {
  const std::string wanted = R"("kind":")" + std::string{kind} + '"';
  std::size_t count = 0;
  for (auto at = exchange.audit().find(wanted); at != std::string::npos; at = exchange.audit().find(wanted, at + 1))
    ++count;
  return count;
}

texts dialect_bench::audited(std::string_view kind, const std::string& name) const {
  texts all;
  std::istringstream log{exchange.audit()};
  for (std::string line; std::getline(log, line);)
    if (const json read = boost::json::parse(line); text_at(read, "/kind") == kind)
      all.push_back(text_at(read, "/" + name));
  return all;
}

void dialect_bench::move_price(std::string_view instrument, std::string_view price) {
  control("/market", {{"action", "price"}, {"instrument", instrument}, {"price", price}, {"liquidity", 10'000}});
  exchange.pass(pause);
}

void dialect_bench::set_balance(std::string_view currency, std::string_view amount) {
  control("/market", {{"action", "balance"}, {"account", "sim-key"}, {"currency", currency}, {"amount", amount}});
}

std::string dialect_bench::booked(const std::string& instrument, const std::string& name) {
  return text_at(try_control("/books?account=sim-key&instrument=" + instrument).body, "/0/" + name);
}

} // namespace cafnode::sim::dialect_test
