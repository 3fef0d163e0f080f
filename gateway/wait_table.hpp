#pragma once

#include "gateway/event_loop.hpp"

#include <functional>
#include <map>
#include <set>
#include <string>

namespace cafnode::gateway {

/// Responses that wait for this node to learn something. Each names its subject, so that news of one order look at no
/// other request. Each caller bounds its waits. Of the gateway's thread.
class wait_table {
public:
  /// Other subjects are an order's `ID@KEY`, and `@KEY` for any order of a key.
  static constexpr const char* rules = "rules";
  static constexpr const char* next_tick = "";

  explicit wait_table(const event_loop& loop) : loop_{loop} {}

  /// Calls `then(true)` once `holds` does, perhaps at once; `then(false)` at `until`.
  void add(std::string subject, std::function<bool()> holds, base::time_point until, std::function<void(bool)> then);

  /// The next `check_changed` looks at those who wait for this.
  void note_change(const std::string& subject);
  void note_order(const std::string& id, const std::string& key);
  void check_changed();
  /// For deadlines, and for what changes without notice.
  void check_all();

  [[nodiscard]] bool is_empty() const noexcept { return waiting_.empty(); }

  void clear() noexcept { waiting_.clear(); }

private:
  struct waiter {
    std::function<bool()> holds;
    base::time_point until;
    std::function<void(bool)> then;
  };

  const event_loop& loop_;
  std::map<std::string, std::vector<waiter>> waiting_; // by subject
  std::set<std::string> changed_;
};

} // namespace cafnode::gateway
