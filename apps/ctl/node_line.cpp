#include "apps/ctl/line.hpp"

#include <CLI/CLI.hpp>

namespace cafnode::ctl {

void add_nodes(CLI::App& app, line& said) {
  CLI::App* nodes = add_group(app, "node", "The nodes of the cluster");
  CLI::App* list = add(
      *nodes, "ls", "All of them, and how each is", [](const line& with) { return list_nodes(with.chosen); }, said);
  add_watch(*list, said);
  CLI::App* show = add(
      *nodes, "show", "One of them: how it does, and who sees it how",
      [](const line& with) { return show_node(with.chosen, with.name); }, said);
  show->add_option("NAME", said.name, "The node")->required()->check(check_text);
  add_watch(*show, said);
  const auto add_change = [&](const char* name, const char* what) {
    CLI::App* change = add(
        *nodes, name, what, [name](const line& with) { return change_node(with.chosen, with.name, name); }, said);
    change->add_option("NAME", said.name, "The node")->required()->check(check_text);
  };
  add_change("drain", "Mark it as one that is to be emptied; a master hands over");
  add_change("undrain", "Take that back");
  add_change("promote", "Give a learner a vote");
  add_change("demote", "Make a voter a learner");
  add_change("forget", "Take one that is down or has left off the list, for good");

  CLI::App* links = add_group(app, "link", "The links between nodes");
  CLI::App* all = add(
      *links, "ls", "How each node sees each other one", [](const line& with) { return list_links(with.chosen); },
      said);
  add_watch(*all, said);
  CLI::App* matrix = add(
      *links, "matrix", "The same as a square: round trips, or what is wrong",
      [](const line& with) { return show_link_matrix(with.chosen); }, said);
  add_watch(*matrix, said);
}

} // namespace cafnode::ctl
