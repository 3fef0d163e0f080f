#include "apps/ctl/position_views.hpp"

#include "apps/ctl/order_views.hpp"
#include "control/generated/received.hpp"
#include "runtime/terminal/table.hpp"

#include <algorithm>

namespace cafnode::ctl {

namespace {

/// Since when both agree, as far as anybody knows.
cell agreement_of(received<api::position> each) {
  if (!is_given(each.compared_ms()))
    return {"not compared", tint::dim};
  if (const auto cause = text_of(each.outdated_by()); cause != "-")
    return {"outdated by a " + cause, tint::warn};
  if (!each.agree().get())
    return {"they differ", tint::warn};
  return {moment_text(each.agree_since_ms().get())};
}

cell age_of(received<api::position> each) {
  return {!is_given(each.compared_ago_ms()) ? "-" : span_text(each.compared_ago_ms().get()) + " ago"};
}

} // namespace

std::string positions_text(received<api::position_list> positions, const look& how) {
  table rows{{{"INSTRUMENT"},
              {"ACCOUNT", align::left, 40},
              {"OURS", align::right},
              {"BESIDE", align::right, 60},
              {"EXCHANGE", align::right},
              {"COMPARED", align::right},
              {"AGREE SINCE", align::left, 70}}};
  for (const auto each : positions.positions())
    rows.add({{text_of(each.instrument()), tint::bold},
              {text_of(each.account())},
              {text_of(each.ours())},
              {text_of(each.beside())},
              {text_of(each.exchange())},
              age_of(each),
              agreement_of(each)});
  const auto all = positions.positions();
  const auto was_compared = [](auto each) { return is_given(each.compared_ms()); };
  auto out = rows.text(how);
  if (std::ranges::all_of(all, was_compared))
    return out;
  out += "spot is never compared: look at the account's balances\n";
  if (std::ranges::none_of(all, was_compared))
    out += "a node compares only the accounts that it has a connection to: ask another with --node\n";
  return out;
}

} // namespace cafnode::ctl
