#include "chaos/stage/config_return.hpp"

#include "conf/settings.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

std::optional<std::string> left_in_others_config(const std::string& now, const std::string& earlier,
                                                 const std::vector<pushed_config>& pushed) {
  if (std::ranges::find(pushed, now, &pushed_config::text) != pushed.end())
    return std::nullopt;
  const auto has_change = [](const std::string& text, const std::string& change) {
    const auto changed = conf::set_in_node_text(text, change);
    return changed && changed.value() == text;
  };
  for (const auto& one : pushed)
    if (has_change(now, one.change) && !has_change(earlier, one.change))
      return fmt::format("somebody else has applied a configuration meanwhile, and {} of this run is still in it: take "
                         "it out with `cafctl config apply`",
                         one.change);
  return std::string{};
}

} // namespace cafnode::chaos
