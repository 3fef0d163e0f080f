#pragma once

#include <mutex>

namespace cafnode::base {

/// A value that any thread may use. `->` holds its lock until the end of the full expression.
template<class Value>
class guarded {
public:
  template<class Seen>
  class access {
  public:
    access(std::mutex& mutex, Seen& value) : lock_{mutex}, value_{&value} {}

    Seen* operator->() const noexcept { return value_; }

    Seen& operator*() const noexcept { return *value_; }

  private:
    std::unique_lock<std::mutex> lock_;
    Seen* value_;
  };

  [[nodiscard]] access<Value> lock() { return {mutex_, value_}; }

  [[nodiscard]] access<const Value> lock() const { return {mutex_, value_}; }

  access<Value> operator->() { return lock(); }

  access<const Value> operator->() const { return lock(); }

private:
  mutable std::mutex mutex_;
  Value value_{};
};

} // namespace cafnode::base
