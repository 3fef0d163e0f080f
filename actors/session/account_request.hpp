#pragma once

#include "actors/venues/registry.hpp"
#include "runtime/process/messages.hpp"

#include <functional>
#include <string>

namespace cafnode::session {

/// Has a live client ask the exchange which account it is logged in to. `done` gets the ID on the client's thread. It
/// is not called if the budget has no credits for the query, or the exchange does not say: ask again later.
struct account_request {
  venues::account_query query;
  std::function<void(std::string id)> done;
};

} // namespace cafnode::session

CAFNODE_LOCAL_MESSAGE(cafnode::session::account_request)
