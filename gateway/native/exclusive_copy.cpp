#include "gateway/native/exclusive_copy.hpp"

#include "actors/risk/holder_fence.hpp"
#include "trading/strategy_service.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::gateway {

namespace {

/// For a client whose socket was only cut to renew at its second node, and for a runner to report a clean exit.
constexpr std::chrono::milliseconds closed_copy_lasts{250};

void notify_of_lease(client_socket& socket, std::string_view method, std::uint64_t lease) {
  auto out = begin_notification(method);
  out.open_object().field("lease", lease).close_object();
  socket.send(std::move(out.close_object()).take());
}

/// A copy that has gone keeps its lease only while no other waits, as until a service manager has restarted it.
void release_for_successor(gateway_context& context, const std::string& key, const std::string& session) {
  const auto rules = context.rules();
  const auto* lease = rules->find_lease(key, session);
  if (lease == nullptr || !std::ranges::contains(lease->holders, context.inputs.node) ||
      context.open_copies.contains({key, session}))
    return;
  if (risk::has_waiting_copy(*rules, key))
    return context.inputs.strategies->release(key, session, closed_copy_lasts);
  context.loop.post_after(closed_copy_lasts,
                          [&context, key, session] { release_for_successor(context, key, session); });
}

} // namespace

copy_standing follow_key(const client_socket& socket, native_state& state) {
  const auto rules = socket.context().rules();
  const auto* line = risk::entry_of(rules->lines(), socket.key()->name);
  const auto* lease = line != nullptr ? risk::entry_of(rules->leases(), line->lease) : nullptr;
  const auto holder = lease != nullptr && lease->session == state.session ? line->holder : 0;
  auto& own = state.copy->holder;
  if (own == 0 && !socket.is_standby())
    own = holder;
  state.lease = own != 0 && own == holder ? line->lease : 0;
  if (own == 0)
    return socket.is_standby() ? copy_standing::unread : copy_standing::waiting;
  if (own == holder)
    return copy_standing::holding;
  return own > rules->last_lease() ? copy_standing::unread : copy_standing::ended;
}

std::optional<rpc_error> why_not_holder(const client_socket& socket, native_state& state) {
  switch (follow_key(socket, state)) {
  case copy_standing::holding:
    return std::nullopt;
  case copy_standing::waiting:
    return native_refusal(
        refusal_reason::not_permitted,
        fmt::format("the key {} is exclusive, and this copy waits for it: nothing was sent", socket.key()->name));
  case copy_standing::unread:
    return native_refusal(refusal_reason::not_master, "this node does not know yet that this copy holds the key");
  case copy_standing::ended:
    break;
  }
  return native_refusal(refusal_reason::lease_ended, fmt::format("{}: nothing was sent", risk::fenced_text));
}

void tell_of_key(client_socket& socket, native_state& state) {
  auto& copy = *state.copy;
  const auto standing = follow_key(socket, state);
  if (socket.is_standby())
    return;
  if (copy.told != 0 && (standing == copy_standing::ended || copy.told != copy.holder))
    notify_of_lease(socket, "lease_ended", std::exchange(copy.told, 0));
  if (standing == copy_standing::holding && copy.told == 0)
    notify_of_lease(socket, "lease_granted", copy.told = copy.holder);
}

void open_copy(const client_socket& socket, native_state& state) {
  auto& shared = socket.context().open_copies[{socket.key()->name, state.session}];
  state.copy->open = shared.lock();
  if (!state.copy->open)
    shared = state.copy->open = std::make_shared<bool>();
}

void close_copy(const client_socket& socket, native_state& state) {
  if (std::exchange(state.copy->open, nullptr).use_count() != 1)
    return;
  auto& context = socket.context();
  const auto& key = socket.key()->name;
  context.open_copies.erase({key, state.session});
  // A client that this node has sent away, or has left waiting, is on its way to another.
  if (!socket.was_sent_away() && !socket.may_be_left())
    release_for_successor(context, key, state.session);
}

} // namespace cafnode::gateway
