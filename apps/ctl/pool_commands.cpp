#include "apps/ctl/pool_commands.hpp"

#include "apps/ctl/output.hpp"
#include "apps/ctl/pool_views.hpp"
#include "apps/ctl/show.hpp"
#include "control/generated/received.hpp"

#include <fmt/format.h>

namespace cafnode::ctl {

namespace {

exit_code show_each(const options& chosen, const std::string& name,
                    std::string (*text)(received<api::pool>, const look&)) {
  return show_document(
      chosen,
      [&name](const client& node) {
        return node.get("/api/v1/pools" + (name.empty() ? "" : "/" + percent_encoded(name)));
      },
      [&](const value& found, const look& how) {
        if (!name.empty())
          return text(found, how);
        std::string out;
        for (const auto each : received<api::pool_list>{found}.pools())
          out += (out.empty() ? "" : "\n") + text(each, how);
        return out.empty() ? pools_text(found, how) : out;
      });
}

} // namespace

exit_code list_pools(const options& chosen) {
  return show_document(
      chosen, [](const client& node) { return node.get("/api/v1/pools"); }, pools_text);
}

exit_code show_pool(const options& chosen, const std::string& name) {
  return show_each(chosen, name, pool_text);
}

exit_code explain_pool(const options& chosen, const std::string& name) {
  return show_each(chosen, name, placement_text);
}

exit_code show_fitness(const options& chosen, const std::string& node) {
  const auto find = [&node](const client& asked) -> answer {
    const response<api::pool_list> all = asked.get("/api/v1/pools");
    if (!all)
      return all;
    value found{value::kind::array};
    for (const auto pool : all.body().pools())
      for (const auto each : pool.nodes())
        if (text_of(each.name()) == node)
          found.items.emplace_back(each.json()).set("pool", pool.name().json());
    if (found.items.empty())
      return base::failure{ctl_fault{exit_code::not_found, "not_found", "no pool knows a node " + node,
                                     "see `cafctl node ls` and `cafctl pool ls`"}};
    value whole;
    whole.set("fitness", std::move(found));
    return whole;
  };
  return show_document(chosen, find, fitness_text);
}

exit_code rotate_keys(const options& chosen, const std::string& name, bool by_force) {
  constexpr std::chrono::milliseconds patience_min{60'000}; // connections are renewed one at a time
  const client node{chosen.where, std::max(chosen.timeout, patience_min)};
  const response<api::pool_list> all = node.get("/api/v1/pools" + (name.empty() ? "" : "/" + percent_encoded(name)));
  if (!all)
    return fail(chosen, all.fault());
  const auto pools = name.empty() ? all.body().pools().get() : std::vector<received<api::pool>>{all.value()};
  if (pools.empty())
    return fail(chosen, {exit_code::not_found, "not_found", "there is no pool", "see `cafctl pool ls`"});
  for (const auto each : pools) {
    const auto pool = text_of(each.name());
    const response<api::key_rotation> done =
        node.change("POST", fmt::format("/api/v1/pools/{}/rotate?force={}", percent_encoded(pool), by_force));
    if (!done)
      return fail(chosen, done.fault());
    put(chosen.as_json ? json_line(done.value()) : fmt::format("{}: {}\n", pool, done.body().text()));
  }
  return exit_code::ok;
}

exit_code move_connection(const options& chosen, const std::string& name, const std::string& node, bool by_force) {
  const response<api::connection_move_result> done = client{chosen.where, chosen.timeout}.change(
      "POST", fmt::format("/api/v1/connections/{}/move?force={}{}", percent_encoded(name), by_force,
                          node.empty() ? "" : "&to=" + percent_encoded(node)));
  if (!done)
    return fail(chosen, done.fault());
  put(chosen.as_json ? json_line(done.value()) : text_of(done.body().text()) + "\n");
  return exit_code::ok;
}

} // namespace cafnode::ctl
