#include "gateway/native/native_socket.hpp"

#include "gateway/native/exclusive_copy.hpp"
#include "gateway/programs/program_registry.hpp"
#include "gateway/rpc/plain_request.hpp"
#include "trading/strategy_service.hpp"

#include <fmt/format.h>

namespace cafnode::gateway {

namespace {

constexpr std::size_t batch_max = 100;
constexpr std::chrono::seconds login_within{10};
constexpr std::size_t held_max = 256; // messages, after a pause of this node
constexpr std::chrono::milliseconds held_for{5};

const native_method* find_method(std::string_view name) {
  for (const auto methods :
       {order_methods, session_methods, data_methods, account_methods, history_methods, program_methods}) {
    const auto some = methods();
    if (const auto found = std::ranges::find(some, name, &native_method::name); found != some.end())
      return &*found;
  }
  return nullptr;
}

class native_socket final : public client_socket {
public:
  using client_socket::client_socket;

  /// A client that has left meanwhile has closed its socket, which shows behind its requests.
  void on_message(std::string_view text) override {
    if (held_.empty() && !(key() && may_be_left()))
      return read(text);
    held_since_ = held_.empty() ? context().loop.now() : held_since_;
    held_.emplace_back(text);
    if (held_.size() >= held_max)
      read_held();
  }

  void read_held() {
    for (const auto& text : std::exchange(held_, {}))
      if (is_open())
        read(text);
  }

  void read(std::string_view text) {
    if (!context().why_closed.empty())
      return;
    plain_request_reader reader;
    if (const auto request = reader.read(text))
      return serve(*request, {weak_from_this()});
    auto parsed = parse_json(text, request_depth_max);
    if (!parsed)
      return refuse_frame(rpc_code::parse_error, "the message cannot be read: " + parsed.fault());
    auto& message = parsed.value();
    if (!message.is(json::kind::array))
      return serve(read_request(std::move(message)), {weak_from_this()});
    if (message.items.empty() || message.items.size() > batch_max)
      return refuse_frame(rpc_code::invalid_request,
                          fmt::format("a batch has 1 to {} requests: nothing was done", batch_max));
    const auto batch = std::make_shared<batch_responses>();
    batch->texts.resize(batch->missing = message.items.size());
    for (std::size_t place = 0; place < message.items.size() && (is_open() || is_left_); ++place)
      serve(read_request(std::move(message.items[place])), {weak_from_this(), batch, place});
  }

  void tick() override {
    client_socket::tick();
    if (!held_.empty() && context().loop.now() - held_since_ >= held_for)
      read_held();
    if (is_anonymous() && age() > login_within)
      close(close_code::policy, "no login within 10 s");
    if (const auto* market =
            state_->relayed_exchange.empty() ? nullptr : context().market.find(state_->relayed_exchange);
        market != nullptr && market->is_cut_off())
      close(close_code::elsewhere, "it does not reach the exchange either");
    if (state_->status && is_open())
      state_->status->tell(*this);
    if (state_->status && is_open() && state_->gateways_told != context().peers.version())
      tell_gateways();
    if (state_->account && is_open())
      push_account(*this, *state_->account);
    if (state_->copy)
      return tell_of_key(*this, *state_);
    if (state_->lease == 0 || context().rules()->leases().contains(state_->lease))
      return;
    auto out = begin_notification("lease_ended");
    out.open_object().field("lease", std::exchange(state_->lease, 0)).close_object();
    send(std::move(out.close_object()).take());
  }

  void on_closed() override {
    is_left_ = true;
    for (const auto& text : std::exchange(held_, {}))
      read(text);
    client_socket::on_closed();
    if (state_->copy)
      close_copy(*this, *state_);
    if (state_->is_runner)
      context().inputs.programs->withdraw(key()->name, *this);
    if (state_->ends_with_socket && !is_standby() && key() && !was_sent_away())
      context().inputs.strategies->release(key()->name, state_->session);
  }

private:
  void tell_gateways() {
    state_->gateways_told = context().peers.version();
    auto out = begin_notification("gateways");
    context().peers.describe(out.open_object());
    send(std::move(out.close_object().close_object()).take());
  }

  void refuse_frame(int code, std::string text) {
    send(response_text("null", base::failure{native_error(code, "bad_request", std::move(text))}));
    count_fault();
  }

  [[nodiscard]] std::optional<rpc_error> why_denied(const native_method& method) const {
    if (method.access == method_access::anybody)
      return std::nullopt;
    if (method.access == method_access::node ? state_->relayed_exchange.empty() : !key())
      return native_error(native_code::not_logged_in, "not_logged_in", "call login first, and wait for its response");
    if (needs_right_to_trade(method.access) && !key()->may_trade)
      return native_refusal(refusal_reason::not_permitted, fmt::format("the key {} may only look", key()->name));
    return state_->copy && needs_right_to_trade(method.access) ? why_not_holder(*this, *state_) : std::nullopt;
  }

  void serve(const rpc_request& request, rpc_responder respond) {
    serve(request_view{request.id, request.method, params_in(request.params), request.fault}, std::move(respond));
  }

  void serve(const request_view& request, rpc_responder respond) {
    const auto* method = request.fault.empty() ? find_method(request.method) : nullptr;
    if (method == nullptr) {
      const auto error = request.fault.empty()
                             ? native_error(rpc_code::unknown_method, "bad_request",
                                            fmt::format("there is no method {}; rpc.discover lists them",
                                                        control::shown(request.method)))
                             : native_error(rpc_code::invalid_request, "bad_request", std::string{request.fault});
      respond.id = request.id.empty() ? "null" : request.id;
      respond(base::failure{error});
      return count_fault();
    }
    if (is_left_ && (!method->is_cancel || method->name == "lease.renew")) // what lowers risk is never too old
      return;
    if (!spend(method->cost))
      return;
    respond.id = request.id;
    respond.open = method->is_cancel ? nullptr : open_request(request.params);
    respond.is_long_list = method->name == "instruments" || method->name.starts_with("history.");
    if (const auto denied = why_denied(*method))
      return respond(base::failure{*denied});
    if (!respond.open && !method->is_cancel)
      return respond(base::failure{
          native_refusal(refusal_reason::too_many_requests,
                         fmt::format("{} requests of this socket have no response yet", open_requests_max))});
    params in{request.params};
    native_call call{shared_from_this(), state_, in, std::move(respond)};
    if (method->access != method_access::account_change || call.passes_halts())
      method->run(call);
  }

  std::shared_ptr<native_state> state_ = std::make_shared<native_state>();
  std::vector<std::string> held_;
  base::time_point held_since_{};
  bool is_left_ = false; // by its client, before those were read
};

} // namespace

std::shared_ptr<client_socket> make_native_socket(std::shared_ptr<gateway_context> context) {
  return std::make_shared<native_socket>(std::move(context));
}

} // namespace cafnode::gateway
