#include "control/api_call.hpp"
#include "control/dashboard/tree_outline.hpp"
#include "control/dashboard/watched_view.hpp"
#include "control/generated/dashboard.hpp"
#include "control/generated/queries.hpp"
#include "control/generated/tree.hpp"
#include "control/request_reader.hpp"
#include "control/tree/tree_json.hpp"
#include "runtime/faults/fault_desk.hpp"

#include <fmt/format.h>

namespace cafnode::control {

namespace {

constexpr std::size_t outline_source_rows_max = 32'768; // the control thread also takes orders

reading<outline_request> read_outline_request(const net::http_request& request) {
  const outline_request defaults;
  const auto match = read_text(request, api::get_dashboard_tree::match, text_kind::path);
  const auto keep = read_text(request, api::get_dashboard_tree::keep, text_kind::path);
  if (!match || !keep)
    return base::failure{match ? keep.fault() : match.fault()};
  const auto siblings =
      read_count(request, api::get_dashboard_tree::siblings, defaults.siblings_max, 1, watched_view::rows_max);
  const auto limit = read_count(request, api::get_dashboard_tree::limit, defaults.rows_max, 1, watched_view::rows_max);
  if (!siblings || !limit)
    return base::failure{siblings ? limit.fault() : siblings.fault()};
  return outline_request{.match = match.value(),
                         .only_troubled = has_flag(request, api::get_dashboard_tree::troubled),
                         .keep = keep.value(),
                         .siblings_max = siblings.value(),
                         .rows_max = limit.value()};
}

api::tree_fold describe_fold(const tree_fold& fold) {
  return {.path = fold.path, .children = fold.children, .troubled = fold.troubled};
}

} // namespace

void get_dashboard_tree(api_call& call) {
  const auto request = read_outline_request(call.request);
  const auto path = read_text(call.request, api::get_dashboard_tree::path, text_kind::path);
  if (!request || !path)
    return call.fail(request ? path.fault() : request.fault());
  const auto now = call.views.clock->now();
  auto page = call.views.tree->page(path.value(), {}, outline_source_rows_max, now.steady);
  if (!page)
    return call.fail({404, "not_found", fmt::format("nothing runs at the path '{}'", shown(path.value())),
                      "cafctl sup tree shows the paths"});
  if (call.views.chaos)
    for (auto& row : page->rows)
      row.fault = call.views.chaos->fault_at(row.path);
  const auto outline = outline_tree(page->rows, request.value());
  call.answer(api::to_json(api::tree_outline{.rows = api::list_of(outline.rows, describe_tree_row, now),
                                             .folds = api::list_of(outline.folds, describe_fold),
                                             .actors = page->rows.size(),
                                             .troubled = outline.troubled,
                                             .partial = !page->next.empty()}));
}

} // namespace cafnode::control
