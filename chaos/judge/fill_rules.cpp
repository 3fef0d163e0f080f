#include "chaos/judge/labels.hpp"
#include "chaos/judge/rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>

namespace cafnode::chaos {

namespace {

/// How often a fill was told, by the connection that placed its order and by others. A node may tell it again after a
/// crash, by the number that it had: that is no second fill to anybody.
struct tellings {
  std::size_t own = 0;
  std::int64_t number = 0; // of the latest
  std::size_t others = 0;
  std::int64_t own_us = 0;   // the latest
  std::int64_t other_us = 0; // the first
  std::string_view other;
};

tellings tellings_of(const case_file& all, const order_file& file, const logged_step& fill) {
  tellings sum;
  for (const auto* event : file.events) {
    if (event->what.kind != "fill_seen" || field_of(event->what, "trade_id") != fill.trade_id)
      continue;
    const auto teller = connection_of(event->what);
    if (teller == all.placer_of(file.label)) {
      const auto number = number_of(event->what, "number");
      sum.own += sum.own > 0 && number != 0 && number == sum.number ? 0 : 1;
      sum.number = number;
      sum.own_us = event->at_us;
    } else if (++sum.others == 1) {
      sum.other = teller;
      sum.other_us = event->at_us;
    }
  }
  return sum;
}

/// For each fill of an order of a node that had to be known by the end.
void for_each_fill(const case_file& all,
                   const std::function<void(const order_file&, const logged_step&, const tellings&)>& look) {
  for (const auto& [label, file] : all.orders())
    if (is_node_label(label))
      for (const auto* order : file.logged)
        for (const auto& step : order->steps)
          if (step.what == order_step::filled && step.at_us <= all.told().rest_us)
            look(file, step, tellings_of(all, file, step));
}

} // namespace

void find_untold_fills(const case_file& all, findings& out) {
  for_each_fill(all, [&](const order_file& file, const logged_step& fill, const tellings& told) {
    if (told.own == 0)
      out.push_back({std::string{file.label}, fill.at_us,
                     fmt::format("trade {} of {} was never told by {}", fill.trade_id, fill.amount.to_string(),
                                 all.placer_of(file.label))});
  });
}

void find_repeated_fills(const case_file& all, findings& out) {
  for_each_fill(all, [&](const order_file& file, const logged_step& fill, const tellings& told) {
    if (told.own > 1)
      out.push_back(
          {std::string{file.label}, told.own_us,
           fmt::format("trade {} was told {} times by {}", fill.trade_id, told.own, all.placer_of(file.label))});
  });
}

/// Whoever adds up what was told has to come to what was traded.
void find_wrong_fills(const case_file& all, findings& out) {
  const auto differs = [](const told_event& event, std::string_view field, base::numeric logged) {
    const auto told = field_of(event.what, field);
    return !told.empty() && told != logged.to_string();
  };
  for_each_fill(all, [&](const order_file& file, const logged_step& fill, const tellings&) {
    for (const auto* event : file.events)
      if (event->what.kind == "fill_seen" && field_of(event->what, "trade_id") == fill.trade_id &&
          (differs(*event, "amount", fill.amount) || differs(*event, "price", fill.price)))
        return out.push_back({std::string{file.label}, event->at_us,
                              fmt::format("trade {} was told as {} at {}, and it was {} at {}", fill.trade_id,
                                          field_of(event->what, "amount"), field_of(event->what, "price"),
                                          fill.amount.to_string(), fill.price.to_string())});
  });
}

void find_strayed_fills(const case_file& all, findings& out) {
  for_each_fill(all, [&](const order_file& file, const logged_step& fill, const tellings& told) {
    if (told.others > 0)
      out.push_back({std::string{file.label}, told.other_us,
                     fmt::format("trade {} of an order of {} was told by {}", fill.trade_id, all.placer_of(file.label),
                                 told.other)});
  });
}

void find_invented_fills(const case_file& all, findings& out) {
  for (const auto& event : all.told().events) {
    if (event.what.kind != "fill_seen")
      continue;
    const auto label = field_of(event.what, "label");
    const auto trade = field_of(event.what, "trade_id");
    const auto* file = all.find(label);
    const auto is_it = [trade](const logged_step& step) { return step.trade_id == trade; };
    const bool is_ours =
        file != nullptr && is_node_label(label) && std::ranges::any_of(file->logged, [&](const logged_order* order) {
          return std::ranges::any_of(order->steps, is_it);
        });
    if (!is_ours)
      out.push_back(
          {std::string{label}, event.at_us,
           fmt::format("{} told trade {}, which is of no order of a node", connection_of(event.what), trade)});
  }
}

/// Here every change of a position is a trade, and every trade can be asked for.
void find_false_alarms(const case_file& all, findings& out) {
  for (const auto& event : all.told().events)
    if (event.what.kind == "position_differs")
      out.push_back({{},
                     event.at_us,
                     fmt::format("{} said that {} is held on {} and not {}", connection_of(event.what),
                                 field_of(event.what, "exchange"), field_of(event.what, "instrument"),
                                 field_of(event.what, "expected"))});
}

} // namespace cafnode::chaos
