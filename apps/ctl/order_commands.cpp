#include "apps/ctl/order_commands.hpp"

#include "apps/ctl/order_views.hpp"
#include "apps/ctl/output.hpp"
#include "apps/ctl/show.hpp"
#include "control/generated/received.hpp"
#include "runtime/base/json_text.hpp"
#include "runtime/base/standard_output.hpp"

#include <fmt/format.h>

namespace cafnode::ctl {

namespace {

constexpr std::string_view orders_path = "/api/v1/orders";

std::string member(std::string_view name, std::string_view text) {
  return fmt::format("{}:{}", base::json_string(name), base::json_string(text));
}

/// Adds a parameter to a target, unless it is empty.
void add(std::string& target, std::string_view name, const std::string& word) {
  if (!word.empty())
    target += fmt::format("{}{}={}", target.find('?') == std::string::npos ? '?' : '&', name, percent_encoded(word));
}

std::string target_of(const order_filter& filter) {
  std::string target{orders_path};
  add(target, "connection", filter.connection);
  add(target, "state", filter.state);
  add(target, "instrument", filter.instrument);
  add(target, "side", filter.side);
  add(target, "key", filter.key);
  return target;
}

std::string order_body(const new_order& order) {
  std::string body = fmt::format("{{{},{},{},{}", member("connection", order.connection), member("side", order.side),
                                 member("amount", order.amount), member("instrument", order.instrument));
  body += "," + member("type", order.price.empty() ? "market" : "limit");
  const std::string tif = order.price.empty() ? "" : order.tif; // a market order has none
  for (const auto& [name, text] :
       {std::pair{"price", &order.price}, std::pair{"tif", &tif}, std::pair{"id", &order.id},
        std::pair{"after_loss", &order.after_loss}, std::pair{"trigger_price", &order.trigger_price},
        std::pair{"trigger", &order.trigger}, std::pair{"trigger_by", &order.trigger_by},
        std::pair{"pair_with", &order.pair_with}, std::pair{"key", &order.key}})
    if (!text->empty())
      body += "," + member(name, *text);
  if (order.is_protective)
    body += R"(,"protective":true)";
  return body + fmt::format(R"(,"post_only":{},"reduce_only":{}}})", order.post_only, order.reduce_only);
}

ctl_fault with_trigger_hint(ctl_fault fault) {
  const value details = exact_json::parse_or_null(fault.details);
  if (received<api::refusal_details>{details}.reason() == "trigger_passed")
    fault.hint =
        "trigger_passed: the market is beyond this trigger already; a take-profit is placed with --trigger take_profit";
  return fault;
}

/// Shows what came of an order request.
exit_code tell(const options& chosen, received<api::order_outcome> outcome, bool is_cancel = false,
               bool is_protective = false) {
  put(chosen.as_json ? json_line(outcome.json()) : order_outcome_text(outcome, chosen.how, is_protective));
  if (const auto warning = text_of(outcome.warning()); warning != "-" && !chosen.as_json)
    base::write_error(fmt::format("cafctl: warning: {}\n", warning));
  if (outcome.outcome() != "in_doubt")
    return exit_code::ok;
  const std::string id = text_of(outcome.id());
  if (!chosen.as_json)
    base::write_error(fmt::format("cafctl: {}\n        cafctl order show {} tells what becomes of it\n",
                                  is_cancel ? "the cancel holds, but it is not known yet whether the order is gone"
                                            : "it is not known yet whether this happened",
                                  id == "-" ? text_of(outcome.order().label()) : id));
  return exit_code::timed_out;
}

exit_code change_order(const options& chosen, const std::string& method, const std::string& target,
                       const std::string& body) {
  const answer done = client{chosen.where, chosen.timeout}.change(method, target, body);
  return done ? tell(chosen, done.value(), method == "DELETE") : fail(chosen, with_trigger_hint(done.fault()));
}

} // namespace

exit_code list_orders(const options& chosen, const order_filter& filter) {
  const bool hides_some = !filter.all && filter.state.empty();
  auto asked = filter;
  if (hides_some)
    asked.state = "live";
  const std::string target = target_of(asked);
  const char separator = target.find('?') == std::string::npos ? '?' : '&';
  return show_document(
      chosen, [&](const client& node) { return node.get_pages(target, separator, "orders"); },
      [&](received<api::order_page> orders, const look& how) {
        const bool says_so = hides_some && orders.orders().empty();
        return orders_text(orders, how) + (says_so ? "no live order matches; --all shows finished orders too\n" : "");
      });
}

exit_code show_order(const options& chosen, const order_name& which) {
  std::string target = fmt::format("{}/{}", orders_path, percent_encoded(which.name));
  add(target, "connection", which.connection);
  return show_document(
      chosen, [&](const client& node) { return node.get(target); }, order_text);
}

exit_code place_order(const options& chosen, const new_order& order) {
  if (order.price.empty() && order.tif == "fill_or_kill" && !chosen.as_json)
    base::write_error("cafctl: --tif has no effect on a market order: it may be filled in part\n");
  const answer done = client{chosen.where, chosen.timeout}.change("POST", std::string{orders_path}, order_body(order));
  if (done)
    return tell(chosen, done.value(), false, order.is_protective);
  auto fault = with_trigger_hint(done.fault());
  if (fault.code == exit_code::timed_out)
    fault.hint = order.id.empty()
                     ? "it may have been placed: cafctl order ls shows it; with --id, a repeat would be safe"
                     : "it is safe to repeat the command: an order with the id " + order.id + " is placed once";
  return fail(chosen, fault);
}

exit_code edit_order(const options& chosen, const order_name& which, const std::string& amount,
                     const std::string& price, const std::string& trigger_price) {
  std::string body = "{" + member("id", which.name);
  for (const auto& [name, text] : {std::pair{"connection", &which.connection}, std::pair{"amount", &amount},
                                   std::pair{"price", &price}, std::pair{"trigger_price", &trigger_price}})
    if (!text->empty())
      body += "," + member(name, *text);
  return change_order(chosen, "PATCH", std::string{orders_path}, body + "}");
}

exit_code cancel_order(const options& chosen, const order_name& which) {
  std::string target{orders_path};
  add(target, "connection", which.connection);
  add(target, "id", which.name);
  const auto code = change_order(chosen, "DELETE", target, {});
  if (code != exit_code::ok && (which.name == "all" || which.name == "ALL") && !chosen.as_json)
    base::write_error(fmt::format(
        "cafctl: '{}' was taken as one order's id. To cancel every order: cafctl order cancel --all\n", which.name));
  return code;
}

exit_code reconcile_orders(const options& chosen, const std::string& connection) {
  const answer done = client{chosen.where, chosen.timeout}.change(
      "POST", fmt::format("/api/v1/connections/{}/reconcile", percent_encoded(connection)));
  if (!done)
    return fail(chosen, done.fault());
  put(chosen.as_json ? json_line(done.value())
                     : fmt::format("the exchange is asked about the open orders of {0}: cafctl order ls {0} shows what "
                                   "it says\n",
                                   printable(connection)));
  return exit_code::ok;
}

exit_code export_orders(const options& chosen, const order_filter& filter, bool as_csv) {
  const client node{chosen.where, chosen.timeout};
  std::string target = target_of(filter);
  add(target, "all", "1");
  if (as_csv)
    put(order_csv_head());
  else
    add(target, "attempts", "1");
  for (std::string after;;) {
    auto here = target;
    add(here, "after", after);
    const response<api::order_page> page = node.get(here);
    if (!page) {
      auto fault = page.fault();
      fault.message += after.empty() ? "" : "; what was written is not all";
      return fail(chosen, fault);
    }
    std::string lines;
    for (const auto each : page.body().orders())
      lines += as_csv ? order_csv_line(each) : json_line(each.json());
    put(lines);
    after = text_of(page.body().next());
    if (after == "-")
      return exit_code::ok;
  }
}

} // namespace cafnode::ctl
