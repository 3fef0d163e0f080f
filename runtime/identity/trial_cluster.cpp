#include "runtime/identity/trial_cluster.hpp"

#include "runtime/identity/issuing.hpp"
#include "runtime/identity/key_files.hpp"

namespace cafnode::identity {

result<bool> write_trial_cluster(const std::string& folder, const std::vector<node_name>& nodes, base::wall_time now) {
  const auto authority = make_authority(nodes.front().cluster, now, authority_life);
  if (!authority)
    return base::failure{authority.fault()};
  for (const auto& each : nodes) {
    const auto made = make_node(authority.value(), each.region, each.node, now, node_life);
    if (!made)
      return base::failure{made.fault()};
    if (auto written = write_new_file(folder + "/" + each.node + ".pem", secret_pem_of(made.value()), readers::owner);
        !written)
      return written;
  }
  return write_new_file(folder + "/ca.crt", pem_of(authority.value().shown), readers::everybody);
}

} // namespace cafnode::identity
