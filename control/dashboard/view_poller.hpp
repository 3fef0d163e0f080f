#pragma once

#include "control/dashboard/watched_view.hpp"
#include "runtime/base/time.hpp"
#include "runtime/net/http_server.hpp"

#include <chrono>
#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <string>

namespace cafnode::control {

/// Reads each watched view once a second, however many clients follow it. The control thread also takes orders, so
/// polling gets at most a fifth of its time; beyond that the views are read less often. On the control thread.
class view_poller : public std::enable_shared_from_this<view_poller> {
public:
  /// Calls its last argument once, later, on the control thread.
  using read_function =
      std::function<void(const std::string& node, net::http_request, std::function<void(const net::http_response&)>)>;

  static constexpr std::size_t views_max = 512;
  static constexpr std::size_t reads_per_node_max = 16; // at once; a node answers 64 in all
  static constexpr std::chrono::seconds interval{1};

  /// `on_change` is called after each response.
  view_poller(std::shared_ptr<const base::clock_source> clock, read_function read, std::function<void()> on_change);

  /// The view is read for as long as somebody holds it. `is_essential`: the limit of views does not apply.
  [[nodiscard]] base::result<std::shared_ptr<const watched_view>, api_fault> watch(const view_request& wanted,
                                                                                   bool is_essential = false);

  /// Starts the reads that are due and that the budget allows, the longest waiting first.
  void poll();

private:
  struct entry {
    watched_view view;
    base::time_point due{};
    bool is_reading = false;
  };

  [[nodiscard]] std::shared_ptr<entry> most_overdue(base::time_point now) const;
  void start(const std::shared_ptr<entry>& watched);
  void finish(const std::weak_ptr<entry>& watched, const std::string& node, const net::http_response& response);

  std::shared_ptr<const base::clock_source> clock_;
  read_function read_;
  std::function<void()> on_change_;
  std::map<view_request, std::weak_ptr<entry>> entries_;
  std::map<std::string, std::size_t> reading_; // by node
  base::duration budget_{};
  base::time_point budget_at_{};
};

} // namespace cafnode::control
