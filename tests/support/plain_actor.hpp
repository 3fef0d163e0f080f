#pragma once

#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>

#include <utility>

namespace cafnode::test {

/// CAF dereferences a null pointer for a function without arguments, and the standard library's assertions stop that.
template<class Function>
caf::actor spawn_plain(caf::actor_system& system, Function function) {
  return system.spawn([function = std::move(function)](caf::event_based_actor* self, bool) { return function(self); },
                      true);
}

} // namespace cafnode::test
