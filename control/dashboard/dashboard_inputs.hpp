#pragma once

#include "conf/node_config.hpp"
#include "conf/places.hpp"
#include "control/dashboard/profit_curve.hpp"
#include "runtime/base/time.hpp"
#include "runtime/cluster/members/member.hpp"
#include "runtime/observe/metrics.hpp"

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::control {

/// One file of the embedded page.
struct page_file {
  std::string_view path; // "/ui/app.js"
  std::string_view content_type;
  std::string_view content;
  std::string_view gzipped;
};

/// The node and its exchanges as its running configuration places them. Any thread.
class site_table {
public:
  struct exchange_site {
    std::string name;
    std::string venue;
    std::optional<conf::location> location;
  };

  struct sites {
    std::optional<conf::location> node;
    std::vector<exchange_site> exchanges;
  };

  void use(const conf::node_config& config) {
    sites next{conf::location_of(config), {}};
    for (const auto& each : config.exchanges)
      next.exchanges.push_back({each.name, std::string{conf::word_of(each.venue)}, conf::location_of(each)});
    const std::lock_guard guard{mutex_};
    current_ = std::move(next);
  }

  [[nodiscard]] sites current() const {
    const std::lock_guard guard{mutex_};
    return current_;
  }

private:
  mutable std::mutex mutex_;
  sites current_;
};

using refusal_counters = std::map<std::string_view, const observe::counter*>; // by reason

/// What the dashboard needs beside the node's views. The functions are called on the control thread, and may be empty.
struct dashboard_inputs {
  site_table sites;
  std::span<const page_file> page;                                       // empty: the program was built without it
  std::string page_url;                                                  // "http://127.0.0.1:7601/"
  std::function<void(base::duration, std::function<void()>)> post_after; // runs it on the control thread
  std::function<cluster::health()> measure;                              // a node that is in no cluster
  refusal_counters refusals;
  profit_curve day_profit; // on the control thread
};

} // namespace cafnode::control
