#include "apps/ctl/pool_commands.hpp"

#include "apps/ctl/output.hpp"
#include "apps/ctl/pool_views.hpp"
#include "apps/ctl/show.hpp"

#include <fmt/format.h>

namespace cafnode::ctl {

namespace {

exit_code show_each(const options& chosen, const std::string& name, std::string (*text)(const value&, const look&)) {
  return show_document(
      chosen,
      [&name](const client& node) {
        return node.get("/api/v1/pools" + (name.empty() ? "" : "/" + percent_encoded(name)));
      },
      [&](const value& found, const look& how) {
        if (!name.empty())
          return text(found, how);
        std::string out;
        for (const value& each : list_at(found, "/pools"))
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
    const auto all = asked.get("/api/v1/pools");
    if (!all)
      return all;
    boost::json::array found;
    for (const value& pool : list_at(all.value(), "/pools"))
      for (const value& each : list_at(pool, "/nodes"))
        if (text_at(each, "/name") == node)
          found.emplace_back(each).as_object()["pool"] = text_at(pool, "/name");
    if (found.empty())
      return base::failure{ctl_fault{exit_code::not_found, "not_found", "no pool knows a node " + node,
                                     "see `cafctl node ls` and `cafctl pool ls`"}};
    return value(boost::json::object{{"fitness", std::move(found)}});
  };
  return show_document(chosen, find, fitness_text);
}

exit_code rotate_keys(const options& chosen, const std::string& name, bool by_force) {
  constexpr std::chrono::milliseconds patience_min{60'000}; // connections are renewed one at a time
  const client node{chosen.where, std::max(chosen.timeout, patience_min)};
  const auto all = node.get("/api/v1/pools" + (name.empty() ? "" : "/" + percent_encoded(name)));
  if (!all)
    return fail(chosen, all.fault());
  const auto pools = name.empty() ? list_at(all.value(), "/pools") : boost::json::array(1, all.value());
  if (pools.empty())
    return fail(chosen, {exit_code::not_found, "not_found", "there is no pool", "see `cafctl pool ls`"});
  for (const value& each : pools) {
    const auto pool = text_at(each, "/name");
    const auto done =
        node.change("POST", fmt::format("/api/v1/pools/{}/rotate?force={}", percent_encoded(pool), by_force));
    if (!done)
      return fail(chosen, done.fault());
    put(chosen.as_json ? json_line(done.value()) : fmt::format("{}: {}\n", pool, text_at(done.value(), "/text")));
  }
  return exit_code::ok;
}

exit_code move_connection(const options& chosen, const std::string& name, const std::string& node, bool by_force) {
  const auto done = client{chosen.where, chosen.timeout}.change(
      "POST", fmt::format("/api/v1/connections/{}/move?force={}{}", percent_encoded(name), by_force,
                          node.empty() ? "" : "&to=" + percent_encoded(node)));
  if (!done)
    return fail(chosen, done.fault());
  put(chosen.as_json ? json_line(done.value()) : text_at(done.value(), "/text") + "\n");
  return exit_code::ok;
}

} // namespace cafnode::ctl
