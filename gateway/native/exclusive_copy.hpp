#pragma once

#include "gateway/native/native_call.hpp"

// What a socket does for one copy of a strategy whose key is exclusive. Each function needs `state.copy`.
namespace cafnode::gateway {

enum class copy_standing : std::uint8_t {
  waiting,
  holding,
  ended,
  unread, // it may hold the key, and neither its renewal nor the log has told this node yet
};

/// Brings the state up to this node's rules.
copy_standing follow_key(const client_socket& socket, native_state& state);

/// None: the copy may trade.
[[nodiscard]] std::optional<rpc_error> why_not_holder(const client_socket& socket, native_state& state);

/// Notifies the client if it has got the key, or lost it.
void tell_of_key(client_socket& socket, native_state& state);

/// The copy keeps its lease through this socket.
void open_copy(const client_socket& socket, native_state& state);

/// The socket of a process that is killed closes at once, so a waiting copy need not sit out the whole lease.
void close_copy(const client_socket& socket, native_state& state);

} // namespace cafnode::gateway
