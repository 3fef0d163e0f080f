#include "control/dashboard/stream_client.hpp"

#include "control/generated/dashboard.hpp"
#include "control/generated/requests.hpp"
#include "runtime/exact_json/value.hpp"

#include <fmt/format.h>

#include <utility>

namespace cafnode::control {

namespace {

constexpr std::size_t socket_backlog_max = std::size_t{32} << 10U; // beyond it, changes wait in their tables
constexpr std::size_t view_parameters_max = 12;
constexpr std::uint16_t close_invalid_payload = 1007;
constexpr const char* ticks_name = "#ticks"; // no client can choose this name

/// Numbers the messages of one socket.
class socket_outlet final : public outlet {
public:
  explicit socket_outlet(std::weak_ptr<net::ws_session> session) : session_{std::move(session)} {}

  [[nodiscard]] bool is_open() const override {
    const auto session = session_.lock();
    return session && session->is_open();
  }

  [[nodiscard]] bool has_room() const override {
    const auto session = session_.lock();
    return session && session->queued_bytes() < socket_backlog_max;
  }

  /// `message` is a JSON object with at least one member.
  void send(std::string message) override {
    if (const auto session = session_.lock())
      session->send(std::move(message.insert(1, fmt::format("\"seq\":{},", ++sent_))));
  }

  void close(std::uint16_t code, std::string reason) {
    if (const auto session = session_.lock())
      session->close(code, std::move(reason));
  }

private:
  std::weak_ptr<net::ws_session> session_;
  std::uint64_t sent_ = 0;
};

struct client_message {
  bool is_subscribe = false;
  std::string id;
  view_request wanted;
  std::optional<api_fault> fault;
};

client_message read_client_message(std::string_view text) {
  api::stream_request fields{text};
  client_message message;
  message.is_subscribe = fields.type.word<bool>({.subscribe = true, .unsubscribe = false});
  message.id = fields.id.text(text_kind::order_id);
  if (message.is_subscribe) {
    message.wanted.view = fields.view.text(text_kind::word);
    message.wanted.node = fields.node.text_or_empty(text_kind::path);
    message.wanted.query = fields.query.words();
  }
  message.fault = fields.finish();
  if (!message.fault && message.wanted.query.size() > view_parameters_max)
    message.fault = bad_request(fmt::format("query has more than {} parameters", view_parameters_max));
  return message;
}

class stream_client final : public net::ws_session_handler {
public:
  stream_client(std::weak_ptr<dashboard_service> service, std::string hello)
      : service_{std::move(service)}, hello_{std::move(hello)} {}

  void on_open(const std::shared_ptr<net::ws_session>& session) override {
    socket_ = std::make_shared<socket_outlet>(session);
    const auto service = service_.lock();
    if (!service)
      return session->drop();
    socket_->send(std::move(hello_));
    client_ = service->hub().add(socket_);
    service->hub().subscribe(client_, ticks_name, service->open_ticks());
    subscribe(*service, "dashboard", {"dashboard", {}, {}});
  }

  void on_message(std::string_view text) override {
    const auto service = service_.lock();
    if (!service || !exact_json::parse_or_null(text).is_object())
      return socket_->close(close_invalid_payload, "a message is one JSON object");
    auto message = read_client_message(text);
    if (message.fault)
      return refuse(message.id, *message.fault);
    service->hub().unsubscribe(client_, message.id);
    if (message.is_subscribe)
      subscribe(*service, message.id, std::move(message.wanted));
  }

  void on_drained() override {
    if (const auto service = service_.lock())
      service->hub().wake();
  }

  void on_closed() override {
    if (const auto service = service_.lock())
      service->hub().remove(client_);
  }

private:
  void subscribe(dashboard_service& service, const std::string& id, view_request wanted) {
    auto opened = service.open_feed(std::move(wanted), id);
    if (!opened)
      return refuse(id, opened.fault());
    if (!service.hub().subscribe(client_, id, std::move(opened).value()))
      refuse(id, {503, "too_many_views", "this socket has too many subscriptions", "unsubscribe from one"});
  }

  void refuse(const std::string& id, const api_fault& fault) {
    const api::stream_error error{.code = fault.code, .message = fault.message, .hint = fault.hint};
    socket_->send(api::to_json(api::stream_refusal{.type = "error", .id = id, .error = error}));
  }

  std::weak_ptr<dashboard_service> service_;
  std::string hello_;
  std::shared_ptr<socket_outlet> socket_;
  subscription_hub::client_id client_ = 0;
};

} // namespace

std::shared_ptr<net::ws_session_handler> make_stream_client(std::weak_ptr<dashboard_service> service,
                                                            std::string hello) {
  return std::make_shared<stream_client>(std::move(service), std::move(hello));
}

} // namespace cafnode::control
