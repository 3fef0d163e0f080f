#include "apps/ctl/position_views.hpp"

#include "apps/ctl/order_views.hpp"
#include "runtime/terminal/table.hpp"

#include <algorithm>

namespace cafnode::ctl {

namespace {

/// Since when both agree, as far as anybody knows.
cell agreement_of(const value& each) {
  if (text_at(each, "/compared_ms") == "-")
    return {"not compared", tint::dim};
  if (const auto cause = text_at(each, "/outdated_by"); cause != "-")
    return {"outdated by a " + cause, tint::warn};
  if (text_at(each, "/agree") != "yes")
    return {"they differ", tint::warn};
  return {moment_text(count_at(each, "/agree_since_ms"))};
}

cell age_of(const value& each) {
  return {text_at(each, "/compared_ago_ms") == "-" ? "-" : span_text(count_at(each, "/compared_ago_ms")) + " ago"};
}

} // namespace

std::string positions_text(const value& positions, const look& how) {
  table rows{{{"INSTRUMENT"},
              {"ACCOUNT", align::left, 40},
              {"OURS", align::right},
              {"BESIDE", align::right, 60},
              {"EXCHANGE", align::right},
              {"COMPARED", align::right},
              {"AGREE SINCE", align::left, 70}}};
  for (const value& each : list_at(positions, "/positions"))
    rows.add({{text_at(each, "/instrument"), tint::bold},
              {text_at(each, "/account")},
              {text_at(each, "/ours")},
              {text_at(each, "/beside")},
              {text_at(each, "/exchange")},
              age_of(each),
              agreement_of(each)});
  const auto& all = list_at(positions, "/positions");
  const auto was_compared = [](const value& each) { return text_at(each, "/compared_ms") != "-"; };
  auto out = rows.text(how);
  if (std::ranges::all_of(all, was_compared))
    return out;
  out += "spot is never compared: look at the account's balances\n";
  if (std::ranges::none_of(all, was_compared))
    out += "a node compares only the accounts that it has a connection to: ask another with --node\n";
  return out;
}

} // namespace cafnode::ctl
