#pragma once

#include <cstdint>
#include <set>
#include <utility>

namespace cafnode::pool {

/// The numbers of requests that have to be looked at, lowest first.
using ready_set = std::set<std::uint64_t>;

/// Requests that wait for a rising value, such as the last commit or the time. Pure.
template<class Value>
class wait_list {
public:
  /// Adding the same again changes nothing.
  void add(Value awaited, std::uint64_t request) { waiting_.emplace(awaited, request); }

  /// Moves the requests that wait for `reached`, or for less, to `ready`.
  void release(Value reached, ready_set& ready) {
    for (; !waiting_.empty() && waiting_.begin()->first <= reached; waiting_.erase(waiting_.begin()))
      ready.insert(waiting_.begin()->second);
  }

  /// Its owner does this before it looks at all requests. So those that have ended stay only until then.
  void clear() noexcept { waiting_.clear(); }

private:
  std::set<std::pair<Value, std::uint64_t>> waiting_;
};

} // namespace cafnode::pool
