#include "sim/control_port.hpp"

#include "sim/host/json_params.hpp"
#include "sim/wire/socket_line.hpp"

#include <charconv>
#include <utility>
#include <vector>

namespace cafnode::sim {

std::optional<listen_fault> control_port::start(boost::asio::io_context& io, std::uint16_t port,
                                                control_options options) {
  options_ = std::move(options);
  auto opened = listener::open(io, options_.address, port,
                               [this](boost::asio::ip::tcp::socket socket) { on_accept(std::move(socket)); });
  if (!opened)
    return opened.fault();
  listener_ = std::move(opened).value();
  return std::nullopt;
}

void control_port::stop() {
  if (listener_)
    listener_->stop();
  std::vector<std::shared_ptr<line>> open;
  for (const auto& [id, caller] : callers_)
    open.push_back(caller);
  for (const auto& caller : open)
    caller->finish("server");
}

void control_port::on_accept(boost::asio::ip::tcp::socket socket) {
  if (callers_.size() >= callers_max) { // whoever holds all places must not keep the next one out
    const auto oldest = callers_.begin()->second;
    oldest->finish("server");
  }
  const std::uint64_t id = next_caller_++;
  const auto caller =
      std::make_shared<socket_line>(id, "control", std::make_unique<transport>(std::move(socket), options_.tls.get()),
                                    *this, line_limits{1U << 20U, 16U << 10U, 64U << 20U});
  callers_[id] = caller;
  caller->start();
}

void control_port::on_call(line& from, http_call call) {
  const control_answer given = answer(std::move(call));
  from.respond(given.status, json_text(given.body) + "\n");
}

control_answer control_port::answer(http_call call) {
  if (!options_.token.empty()) {
    constexpr std::string_view scheme = "bearer ";
    const auto shown = call.header("authorization");
    if (lower_case(shown.substr(0, scheme.size())) != scheme ||
        !base::equal_in_constant_time(shown.substr(scheme.size()), options_.token.reveal()))
      return {401, boost::json::object{{"error", "the token of this control API is missing or wrong"}}};
    call.headers = {{"host", "localhost"}}; // no web page has the token, so it stands in for the check of the host
  }
  if (options_.audit == nullptr || call.method != "GET" || !call.is_for_loopback())
    return front_.control(call);
  if (call.path == "/audit")
    return audit_page(call.query);
  auto given = front_.control(call);
  if (call.path == "/" && given.body.is_object())
    given.body.get_object()["GET /audit?after=NEXT"] =
        "a page of the audit log: {first, next, end, text}, offsets in bytes";
  return given;
}

control_answer control_port::audit_page(std::string_view query) const {
  constexpr std::string_view name = "after=";
  const auto* end = query.data() + query.size();
  std::uint64_t after = 0;
  if (!query.empty()) {
    const auto read =
        query.starts_with(name) ? std::from_chars(query.data() + name.size(), end, after) : std::from_chars_result{};
    if (read.ptr != end || read.ec != std::errc{})
      return {400, boost::json::object{{"error", "/audit takes after=NUMBER, the 'next' of the page before"}}};
  }
  const auto page = options_.audit->read(after);
  return {200, boost::json::object{{"first", page.first},
                                   {"next", page.first + page.text.size()},
                                   {"end", options_.audit->end()},
                                   {"text", page.text}}};
}

void control_port::on_message(line& from, std::string_view text) {
  static_cast<void>(text);
  from.finish("server"); // no WebSocket here
}

void control_port::on_oversized(line& from) {
  from.finish("server");
}

void control_port::on_too_slow(line& from) {
  from.finish("server");
}

void control_port::on_closed(line& from, const close_report& why) {
  static_cast<void>(why);
  callers_.erase(from.id());
}

} // namespace cafnode::sim
