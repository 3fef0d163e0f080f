#include "apps/ctl/egress_commands.hpp"
#include "apps/ctl/line.hpp"

#include <CLI/CLI.hpp>

#include <memory>

namespace cafnode::ctl {

void add_egress(CLI::App& app, line& said) {
  CLI::App* egress = add_group(app, "egress", "The proxies through which the node reaches exchanges");
  const auto request = std::make_shared<egress_request>();
  const auto add_command = [&](const char* name, const char* what, auto* run, const char* target, bool is_required) {
    CLI::App* command = add(
        *egress, name, what, [request, run](const line& with) { return run(with.chosen, *request); }, said);
    command->add_option("PROXY", request->target, target)->required(is_required)->check(check_text);
    return command;
  };
  const char* any = "A proxy or a group; by default all";
  add_watch(*add_command("ls", "List the proxies with their state, score, latency and request budget", list_egress, any,
                         false),
            said);
  add_watch(*add_command("show", "Show a proxy's score by factor, its connections and its logins", show_egress,
                         "A proxy or a group", true),
            said);
  CLI::App* check = add_command("check", "Check proxies now; exits with 1 if a check fails", check_egress, any, false);
  CLI::App* rotate =
      add_command("rotate", "Move market data connections to other proxies now", rotate_egress, any, false);
  CLI::App* drain = add_command("drain", "Move all nodes' connections off a proxy, and stop using it", drain_egress,
                                "The proxy", true);
  drain->add_flag("--undo", request->is_undo, "Use the proxy again");
  drain->add_flag("--force", request->by_force, "Go on even if no other proxy of its group is ready");
  add_command("undrain", "The same as `drain --undo`", undrain_egress, "The proxy", true);
  add(
      *egress, "lift", "Treat an exchange's ban of this node's addresses as over, on all nodes that share them",
      [request](const line& with) { return lift_egress(with.chosen, *request); }, said)
      ->add_option("NAME", request->target, "An exchange or a proxy; by default all")
      ->check(check_text);
  for (auto* command : {check, rotate, drain})
    command->add_option("--wait", request->wait, "How long to wait for the outcome; 0: not at all")
        ->check([](const std::string& text) { return is_zero_span(text) ? std::string{} : check_span(text); })
        ->capture_default_str();
}

} // namespace cafnode::ctl
