#include "chaos/strategies/order_merger.hpp"

namespace cafnode::chaos {

namespace {

auto version_of(const orders::order_view& view) {
  return std::pair{view.version.epoch, view.version.record};
}

auto substance_of(const orders::order_view& view) {
  return std::tuple{view.status, view.terms.amount, view.terms.price,
                    view.filled, view.is_in_doubt,  view.is_cancelling};
}

} // namespace

bool order_merger::merge(known_order& known, orders::order_view view, bool is_early) {
  const auto before = known.view;
  const bool is_unnamed = view.id.starts_with("unnamed::");
  view.id = before.id;
  view.filled = std::max(view.filled, before.filled);
  // An owner that is cut off tells what its successor does, and may be ahead of that one's numbered events.
  const bool predates = known.is_ahead && view.version.epoch > known.terms_epoch && !view.is_in_doubt &&
                        view.updated_ms < before.updated_ms;
  if (before.is_over()) {
    known.view.filled = view.filled;
  } else if (view.is_over()) {
    known.view = view;
  } else if (view.version.epoch != 0 && (version_of(view) < version_of(before) || predates)) {
    known.view.is_cancelling |= view.is_cancelling;
  } else {
    view.is_cancelling |= before.is_cancelling;
    view.status = std::max(view.status, before.status);
    const bool keeps_terms = known.is_ahead && (view.is_in_doubt || (!is_early && view.is_cancelling) || is_unnamed);
    if (keeps_terms) {
      view.terms = before.terms;
      view.updated_ms = before.updated_ms;
    }
    known = {view, keeps_terms || is_early, keeps_terms ? known.terms_epoch : view.version.epoch};
  }
  return substance_of(before) != substance_of(known.view);
}

std::optional<told_order> order_merger::take(told_order told, bool is_early) {
  if (!told.trade_id.empty() && !trades_.emplace(told.view.order_id, told.trade_id).second)
    told.trade_id.clear();
  const auto [known, is_new] =
      orders_.try_emplace(told.view.order_id, known_order{told.view, is_early, told.view.version.epoch});
  const bool has_changed = is_new || merge(known->second, told.view, is_early);
  told.view = known->second.view;
  return has_changed || !told.trade_id.empty() ? std::optional{std::move(told)} : std::nullopt;
}

} // namespace cafnode::chaos
