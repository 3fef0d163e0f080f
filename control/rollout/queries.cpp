#include "control/rollout/queries.hpp"

#include "conf/cluster_document.hpp"
#include "conf/secret_values.hpp"
#include "control/push/config_json.hpp"
#include "control/rollout/json.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::control::rollout {

base::result<std::pair<version, std::string>, config_answer> find_version(const log_copy& log, std::uint64_t number) {
  const auto& versions = log.state().versions;
  if (versions.empty())
    return base::failure{not_done(config_outcome::not_found, "the cluster has no configuration yet",
                                  "cafctl config apply FILE --cluster gives it one")};
  const auto wanted = number == 0 ? versions.back().number : number;
  const auto found = std::ranges::find(versions, wanted, &version::number);
  auto text = found == versions.end() || found->text.hash.empty() ? std::nullopt : log.text(found->text);
  if (text)
    return std::pair{*found, std::move(*text)};
  return base::failure{not_done(
      config_outcome::not_found,
      found == versions.end() ? fmt::format("the cluster keeps no version {}", wanted)
                              : fmt::format("version {} has no text: each node runs its own configuration", wanted),
      "cafctl config history --cluster shows what is kept")};
}

base::result<std::string, std::string> with_logged_secrets(const log_copy& log, const std::string& text) {
  if (!conf::may_have_placeholders(text))
    return text;
  std::vector<std::string> texts;
  for (const auto& each : log.state().versions)
    if (auto kept = each.text.hash.empty() ? std::nullopt : log.text(each.text))
      texts.push_back(std::move(*kept));
  std::ranges::reverse(texts); // the latest wins
  return conf::restore_secrets(text, texts);
}

config_answer answer_query(const log_copy& log, const config_wish& wanted) {
  if (wanted.what == config_question::history)
    return {config_outcome::done, {}, {}, history_json(log.state())};
  const auto first = find_version(log, wanted.version);
  if (!first)
    return first.fault();
  const auto& [entry, text] = first.value();
  if (wanted.what == config_question::version)
    return {config_outcome::done, {}, {}, version_json(entry, conf::hide_secrets(text))};
  const auto second = find_version(log, wanted.other);
  if (!second)
    return second.fault();
  return {config_outcome::done,
          {},
          {},
          to_json(conf::diff(conf::cluster_document{{}, text}, conf::cluster_document{{}, second.value().second}))};
}

} // namespace cafnode::control::rollout
