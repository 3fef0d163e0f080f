#include "apps/ctl/program/program_commands.hpp"

#include "apps/ctl/program/runner.hpp"
#include "apps/ctl/show.hpp"
#include "control/generated/received.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <cstdlib>
#include <filesystem>
#include <map>
#include <ranges>
#include <set>

namespace cafnode::ctl {

namespace {

constexpr const char* programs_route = "/api/v1/programs";

/// Empty: this user reaches no node's control API, which a strategy's user need not.
std::string gateway_of(const node_wish& node, std::chrono::milliseconds timeout) {
  auto where = find(node, {timeout});
  if (where)
    where.value().relay = node.node;
  const auto said = where ? client{std::move(where).value(), timeout}.get("/api/v1/gateway") : answer{value{}};
  if (!said)
    return {};
  const received<api::gateway_status> gateway{said.value()};
  return is_given(gateway.url()) ? text_of(gateway.url()) : std::string{};
}

std::string time_text(received<api::program_exit> exit) {
  return fmt::format("{:%F %T} UTC", fmt::gmtime(exit.at_ms().get() / 1000));
}

std::string programs_text(received<api::programs> listed, const look& how) {
  if (listed.programs().empty())
    return "no programs; `cafctl program serve KEY -- COMMAND` offers one\n";
  table rows{{{"PROGRAM"}, {"NODE"}, {"STATE"}, {"VERSION", align::left, 60}, {"LAST EXIT", align::left, 50}}};
  std::string notes;
  for (const auto program : listed.programs()) {
    std::set<std::string> versions;
    for (const auto host : program.hosts()) {
      const auto state = text_of(host.state());
      if (state != "gone")
        versions.insert(text_of(host.version()));
      rows.add(
          {{text_of(program.name()), tint::bold},
           {text_of(host.node())},
           {state, state == "holding"   ? tint::good
                   : state == "waiting" ? tint::none
                                        : tint::warn},
           {text_of(host.version())},
           {!host.last_exit().is_null() ? fmt::format("{}, {}", host.last_exit().how(), time_text(host.last_exit()))
                                        : "-"}});
    }
    if (versions.size() > 1)
      notes +=
          tinted(fmt::format("the hosts have {} versions of {}", versions.size(), program.name()), tint::warn, how) +
          "\n";
    if (is_given(program.failure()))
      notes += tinted("halted: " + text_of(program.failure()), tint::bad, how) +
               fmt::format("\n`cafctl resume --key {}` lets it trade again\n", program.name());
  }
  return rows.text(how) + notes;
}

std::string exits_text(received<api::program> program, const look& how) {
  std::multimap<std::int64_t, std::string> by_time;
  for (const auto host : program.hosts()) {
    const auto exit = host.last_exit();
    if (exit.is_null())
      continue;
    auto text = tinted(fmt::format("{}: {}, {}", host.node(), exit.how(), time_text(exit)), tint::bold, how) + "\n";
    const std::string output{exit.output().get()};
    for (const auto line : std::views::split(output, '\n'))
      text += line.empty() ? "" : "  " + terminal::printable(std::string_view{line}) + "\n";
    by_time.emplace(exit.at_ms().get(), std::move(text));
  }
  if (by_time.empty())
    return fmt::format("no copy of {} has ended; the runner on each host prints what its copy writes\n",
                       program.name());
  return by_time | std::views::values | std::views::join | std::ranges::to<std::string>();
}

} // namespace

exit_code serve_program(const options& chosen, const node_wish& node, const serve_options& wanted) {
  // The program gets the variables that the runner itself logs in with.
  const auto set = [](const char* name, const std::string& text) { ::setenv(name, text.c_str(), 1); };
  set("CAF_KEY", base::to_lower(wanted.key));
  if (!wanted.secret_file.empty())
    set("CAF_SECRET_FILE", std::filesystem::absolute(wanted.secret_file));
  if (std::getenv("CAF_SECRET_FILE") == nullptr && std::getenv("CAF_SECRET") == nullptr)
    return fail(chosen, {exit_code::usage, "usage", "--secret-file is missing",
                         fmt::format("`cafctl key create {} --exclusive --secret-file FILE` makes it", wanted.key)});
  const bool needs_gateway = wanted.gateway.empty() && (std::getenv("CAF_GATEWAY") == nullptr || !node.node.empty());
  const auto gateway = needs_gateway ? gateway_of(node, chosen.timeout) : wanted.gateway;
  if (needs_gateway && gateway.empty() && !node.node.empty())
    return fail(chosen, {exit_code::unreachable, "unreachable", fmt::format("{} does not tell its gateway", node.node),
                         "`cafctl node ls` shows the nodes, and --gateway takes an address"});
  if (!gateway.empty())
    set("CAF_GATEWAY", gateway);
  const auto failure = run_program(wanted.command);
  if (!failure)
    return exit_code::ok;
  return fail(chosen, {failure->is_refused ? exit_code::not_allowed : exit_code::usage,
                       failure->is_refused ? "not_allowed" : "usage", failure->text, failure->hint});
}

exit_code list_programs(const options& chosen) {
  return show_document(
      chosen, [](const client& node) { return node.get(programs_route); }, programs_text);
}

exit_code show_program_exits(const options& chosen, const std::string& name) {
  const auto get_program = [name = base::to_lower(name)](const client& node) -> answer {
    auto said = node.get(programs_route);
    if (!said)
      return said;
    for (const auto program : received<api::programs>{said.value()}.programs())
      if (text_of(program.name()) == name)
        return program.json();
    return base::failure{ctl_fault{exit_code::not_found, "not_found", "no program has the name " + name,
                                   "`cafctl program ls` shows them"}};
  };
  return show_document(chosen, get_program, exits_text);
}

} // namespace cafnode::ctl
