#include "clients/cpp/connection.hpp"

#include "runtime/base/json_text.hpp"

#include <boost/json.hpp>

namespace cafnode::strategy {

namespace {

error error_in(const json::value& fields) {
  constexpr std::int64_t unknown_code = 2;
  constexpr std::int64_t not_logged_in_code = 3;
  const auto code = read_field<std::int64_t>(fields, "code");
  const auto& data = field_in(fields, "data");
  return {code == unknown_code         ? error_kind::unknown
          : code == not_logged_in_code ? error_kind::login_failed
                                       : error_kind::refused,
          read_field<std::optional<std::string>>(data, "reason").value_or("other"),
          read_field<std::string>(fields, "message"),
          read_field<std::optional<std::string>>(data, "sent").value_or("no")};
}

/// Empty: a node reads it. Otherwise it would close the socket.
std::string why_unfit(const std::string& text) {
  if (text.size() > connection::request_bytes_max)
    return "has " + std::to_string(text.size()) + " bytes, and a node takes " +
           std::to_string(connection::request_bytes_max);
  return base::is_utf8(text) ? "" : "has a text that is not UTF-8";
}

} // namespace

connection::request::request(connection& on, std::string_view method, const json::object& params, result_handler first)
    : on_{on}, number_{++on.last_number_}, first_{std::move(first)} {
  unsent_ = R"({"jsonrpc":"2.0","id":)" + std::to_string(number_) + R"(,"method":)";
  base::append_json_string(unsent_, method);
  unsent_.append(R"(,"params":)").append(json::serialize(params)).append("}");
  if (const auto why = why_unfit(unsent_); !why.empty()) {
    response_ =
        base::failure{error{error_kind::refused, "bad_request", "the request " + std::string{method} + " " + why}};
    return;
  }
  on_.requests_.emplace(number_, this);
  on_.send_next();
}

connection::request::~request() {
  on_.requests_.erase(number_);
}

task<outcome<json::value>> connection::request::response(time_limit& limit) {
  co_await answered_.until(limit, [this] { return response_ || !on_.is_open(); });
  if (response_)
    co_return std::move(*response_);
  co_return base::failure{error{error_kind::unknown, "no_answer",
                                on_.is_open() ? "the node has not answered" : on_.close_reason(), "maybe"}};
}

connection::connection(boost::asio::any_io_executor executor, node_address where, tls_context tls,
                       notification_handler notify)
    : executor_{std::move(executor)},
      notify_{std::move(notify)},
      socket_{executor_, std::move(where), std::move(tls), *this} {}

task<bool> connection::open() {
  auto limit = time_limit::patient(open_wait);
  const bool has_ended = co_await changed_.until(limit, [this] { return has_opened_ || !close_reason_.empty(); });
  if (!has_ended)
    close("no answer");
  co_return is_open();
}

void connection::close(std::string why) {
  if (!close_reason_.empty())
    return;
  close_reason_ = std::move(why);
  socket_.close();
  changed_.notify_all();
  for (const auto& each : requests_)
    each.second->answered_.notify_all();
}

task<bool> connection::wait_closed(steady::duration wait) {
  return changed_.within(wait, [this] { return !is_open(); });
}

void connection::on_open() {
  has_opened_ = true;
  changed_.notify_all();
  start_task(executor_, keep_pinging(shared_from_this()));
}

void connection::on_sent() {
  is_sending_ = false;
  send_next();
}

void connection::on_pong() {
  awaits_pong_ = is_ping_due_ = false;
  ++pongs_;
  changed_.notify_all();
}

void connection::ping_soon() {
  is_ping_due_ = true;
  changed_.notify_all();
}

void connection::send_next() {
  const auto next = requests_.upper_bound(last_sent_);
  if (is_sending_ || !is_open() || next == requests_.end())
    return;
  is_sending_ = true;
  last_sent_ = next->first;
  socket_.send(std::move(next->second->unsent_));
}

void connection::on_message(std::string_view text) {
  ++messages_;
  json::monotonic_resource memory{parse_memory_.data(), parse_memory_.size()};
  json::error_code fault;
  const auto message = json::parse(text, fault, &memory);
  try {
    if (fault)
      throw unreadable{"it is no JSON"};
    take(message);
  } catch (const unreadable& why) {
    was_unreadable_ = true;
    close(std::string{"a message of the node cannot be read: "} + why.what());
  }
}

void connection::take(const json::value& message) {
  if (const auto* method = field_in(message, "method").if_string())
    return notify_(*method, field_in(message, "params"));
  const auto found = requests_.find(read_field<std::optional<std::uint64_t>>(message, "id").value_or(0));
  if (found == requests_.end())
    return;
  auto& asked = *found->second;
  const auto& result = field_in(message, "result");
  if (const auto& fields = field_in(message, "error"); !fields.is_null()) {
    asked.response_ = base::failure{error_in(fields)};
  } else {
    if (asked.first_)
      asked.first_(result);
    asked.response_.emplace(json::value(result, json::storage_ptr{}));
  }
  asked.answered_.notify_all();
}

task<void> connection::keep_pinging(std::shared_ptr<connection> self) {
  auto& link = *self;
  for (;;) {
    co_await link.changed_.within(ping_pause, [&link] { return link.is_ping_due_ || !link.is_open(); });
    if (!link.is_open())
      co_return;
    const auto asked_at = steady::now();
    const auto messages = link.messages_;
    link.awaits_pong_ = true;
    link.socket_.ping();
    auto limit = time_limit::patient(pong_wait);
    const bool is_heard =
        co_await link.changed_.until(limit, [&link] { return !link.awaits_pong_ || !link.is_open(); });
    link.round_trip_ = steady::now() - asked_at;
    if (!link.awaits_pong_)
      link.least_round_trip_ = std::min(link.least_round_trip_, link.round_trip_);
    // After a busy time the pong may still lie behind messages that are being read.
    const bool is_behind = steady::now() - asked_at > 2 * pong_wait && link.messages_ != messages;
    if (!is_heard && !is_behind)
      link.close("the node has not answered a ping");
  }
}

} // namespace cafnode::strategy
