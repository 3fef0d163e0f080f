#pragma once

#include <stdexcept>

namespace cafnode::consensus {

/// What cannot happen while all members keep the rules. Whoever catches it must not use that member again.
struct broken_invariant : std::logic_error {
  using std::logic_error::logic_error;
};

/// In every build. Thrown rather than aborted, so that a node can give up its lease and say why it ends.
inline void insist(bool holds, const char* otherwise) {
  if (!holds) [[unlikely]]
    throw broken_invariant{otherwise};
}

} // namespace cafnode::consensus
