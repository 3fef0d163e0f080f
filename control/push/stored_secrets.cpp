#include "control/push/stored_secrets.hpp"

#include "conf/secret_values.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace cafnode::control {

base::result<std::string, std::string> with_stored_secrets(const config_store& store, const std::string& text) {
  if (!conf::may_have_placeholders(text))
    return text;
  const auto versions = store.history();
  if (!versions)
    return base::failure{versions.fault().message};
  std::vector<std::string> texts;
  for (const auto& entry : versions.value())
    if (auto kept = store.get(entry.number))
      texts.push_back(std::move(kept).value().text);
  std::ranges::reverse(texts); // the latest wins
  return conf::restore_secrets(text, texts);
}

} // namespace cafnode::control
