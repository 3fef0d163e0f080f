#include "apps/ctl/commands.hpp"
#include "apps/ctl/node_views.hpp"
#include "apps/ctl/show.hpp"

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
    auto all = get_nodes(node);
    if (all)
      for (const value& each : list_at(all.value(), "/nodes"))
        if (text_at(each, "/name") == name)
          return all;
    return all ? answer{base::failure{ctl_fault{exit_code::not_found, "not_found", "no node has the name " + name,
                                                "`cafctl node ls` shows all"}}}
               : all;
  };
  return show_document(chosen, find,
                       [name](const value& nodes, const look& how) { return node_text(nodes, name, how); });
}

exit_code show_link_matrix(const options& chosen) {
  return show_document(chosen, get_nodes, matrix_text);
}

exit_code list_links(const options& chosen) {
  return show_document(chosen, get_nodes, links_text);
}

} // namespace cafnode::ctl
