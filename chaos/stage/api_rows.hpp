#pragma once

#include "chaos/judge/testimony.hpp"
#include "chaos/stage/json_caller.hpp"

#include <boost/json/array.hpp>

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::chaos {

// Reads the lists of a node's control API.

struct paged_rows {
  boost::json::array rows;
  bool is_whole = false; // else a page was not answered, or there are more than 640,000 rows
};

/// Every row of a list that comes in pages. A relayed page must stay below 2 MiB, so it takes a smaller `page_rows`.
[[nodiscard]] paged_rows all_pages(const json_caller& api, const std::string& path, std::string_view list,
                                   std::size_t page_rows = 10'000);

/// `offset_us` is what the node's steady clock shows more than the clock of the stage.
[[nodiscard]] told_event event_of(const boost::json::value& from, const std::string& node, std::int64_t offset_us);

/// Adds the attempts of one row of /orders?attempts=1.
void add_attempts(const boost::json::value& order, const std::string& node, std::vector<shown_order>& into);

/// The attempts of all orders that the node behind `api` lists.
[[nodiscard]] std::vector<shown_order> listed_orders(const json_caller& api, const std::string& node = {});

/// Adds each series of Prometheus' text format to the sum of its metric.
void add_metrics(std::string_view text, std::map<std::string, double, std::less<>>& sums);

} // namespace cafnode::chaos
