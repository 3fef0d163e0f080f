#pragma once

#include "control/api_fault.hpp"
#include "control/stream/state_table.hpp"
#include "runtime/base/result.hpp"
#include "runtime/base/time.hpp"
#include "runtime/exact_json/value.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>

namespace cafnode::control {

/// What a client wants to follow.
struct view_request {
  std::string view; // "orders"
  std::string node;
  std::map<std::string, std::string> query; // the parameters of the view's route

  friend bool operator<(const view_request& left, const view_request& right) {
    return std::tie(left.view, left.node, left.query) < std::tie(right.view, right.node, right.query);
  }
};

struct view_kind;

/// One GET route of one node as a table: each entry of its list is a row. Row `#` has the rest of the response and the
/// `order` of the keys, or only `error`; row `#at` has the time of the last response. Pure.
class watched_view {
public:
  static constexpr std::uint64_t rows_default = 200;
  static constexpr std::uint64_t rows_max = 500;

  [[nodiscard]] static base::result<watched_view, api_fault> open(view_request wanted);

  [[nodiscard]] const std::string& node() const noexcept { return wanted_.node; }

  /// What to ask now.
  [[nodiscard]] net::http_request next_request() const;

  /// Takes the response to `next_request`. An error empties the table, so that nothing old passes for current.
  void absorb(const net::http_response& response, base::wall_time now);

  [[nodiscard]] const state_table& table() const noexcept { return table_; }

  /// Row `#`; null before the first response.
  [[nodiscard]] const exact_json::value& head() const noexcept { return head_; }

private:
  watched_view(const view_kind& kind, view_request wanted, std::uint64_t limit);

  [[nodiscard]] state_table::rows take_list();
  [[nodiscard]] std::optional<state_table::rows> take_events();

  const view_kind* kind_;
  view_request wanted_;
  std::uint64_t limit_;
  exact_json::value head_;
  state_table table_;
  std::map<std::int64_t, std::string> events_; // the latest, by number
  std::int64_t events_read_ = 0;               // the node's last number then; 0: read the latest anew
};

} // namespace cafnode::control
