#include "chaos/life/conduct_check.hpp"

#include "chaos/judge/conduct_rules.hpp"

namespace cafnode::chaos {

std::vector<violation> check_conduct(world& where, const exchange_story& exchange,
                                     std::map<std::string_view, std::size_t>& checked) {
  testimony told;
  for (const auto& node : where.computers()) {
    told.posts.insert(told.posts.end(), node->told().posts.begin(), node->told().posts.end());
    told.leases.insert(told.leases.end(), node->told().leases.begin(), node->told().leases.end());
  }
  return check_conduct(case_file{exchange, told, where.limits()}, checked);
}

} // namespace cafnode::chaos
