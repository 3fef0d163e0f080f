#include "apps/ctl/commands.hpp"
#include "apps/ctl/node_views.hpp"
#include "apps/ctl/show.hpp"
#include "control/generated/received.hpp"

#include <algorithm>

namespace cafnode::ctl {

namespace {

answer get_nodes(const client& node) {
  return node.get("/api/v1/nodes");
}

} // namespace

exit_code list_nodes(const options& chosen) {
  return show_document(chosen, get_nodes, nodes_text);
}

exit_code show_node(const options& chosen, const std::string& name) {
  const auto find = [&name](const client& node) -> answer {
    response<api::node_list> all = get_nodes(node);
    if (!all || std::ranges::any_of(all.body().nodes(), [&name](auto each) { return each.name() == name; }))
      return all;
    return base::failure{
        ctl_fault{exit_code::not_found, "not_found", "no node has the name " + name, "`cafctl node ls` shows all"}};
  };
  return show_document(chosen, find,
                       [name](received<api::node_list> nodes, const look& how) { return node_text(nodes, name, how); });
}

exit_code show_link_matrix(const options& chosen) {
  return show_document(chosen, get_nodes, matrix_text);
}

exit_code list_links(const options& chosen) {
  return show_document(chosen, get_nodes, links_text);
}

} // namespace cafnode::ctl
