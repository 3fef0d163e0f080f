#include "control/rollout/status_table.hpp"

namespace cafnode::control::rollout {

base::result<std::string, std::string> compose_text(const conf::loaded& file, std::string name,
                                                    const applied_document& document) {
  const auto composed =
      conf::cluster_document{std::move(name), document.text}.compose(file, {document.node, document.region});
  if (!composed.usable())
    return base::failure{conf::sum_up(composed.faults)};
  return conf::print_config(composed, false);
}

} // namespace cafnode::control::rollout
