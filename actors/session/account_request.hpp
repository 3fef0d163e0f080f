#pragma once

#include "actors/venues/registry.hpp"
#include "runtime/process/messages.hpp"

#include <functional>
#include <string>

namespace cafnode::session {

/// Has a client ask the exchange which account it is logged in to. `done` gets the ID on the client's thread, or an
/// empty text if the key may not read it. It is not called if the query has no credits or no answer: ask again later.
struct account_request {
  venues::account_query query;
  std::function<void(std::string id)> done;
};

} // namespace cafnode::session

CAFNODE_LOCAL_MESSAGE(cafnode::session::account_request)
