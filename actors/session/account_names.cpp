#include "actors/session/account_names.hpp"

#include "conf/venue_profile.hpp"
#include "runtime/base/record_codec.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

namespace cafnode::session {

namespace {

constexpr std::uint8_t account_names_version = 1;

struct stored_account {
  std::string name;
  account_names::account is;
  std::vector<std::string> keys;
};

template<class Archive>
void fields(Archive& all, stored_account& of) {
  all(of.name, of.is.site.market, of.is.site.address, of.is.site.exchange, of.is.id, of.keys);
}

} // namespace

account_site site_of(const conf::exchange_config& exchange) {
  const auto* family = conf::family_of(exchange.venue, exchange.url.host);
  return {fmt::format("{} {}", conf::word_of(exchange.venue), conf::market_of(exchange)),
          family == nullptr ? fmt::format("{}:{}", exchange.url.host, exchange.url.port)
          : family->is_test ? "test"
                            : "live",
          exchange.name};
}

std::string key_at(const account_site& site, std::string_view client_id) {
  return fmt::format("{} {} {}", site.market, site.address, client_id);
}

account_names::account_names(std::string_view text) {
  base::record_reader from{text};
  std::uint8_t version = 0;
  std::vector<stored_account> all;
  from(version, all);
  if (version != account_names_version || !from.at_end())
    return;
  for (auto& stored : all) {
    for (auto& key : stored.keys)
      keys_[std::move(key)] = stored.name;
    accounts_[stored.name] = std::move(stored.is);
  }
}

std::string account_names::text() const {
  std::vector<stored_account> all;
  for (const auto& [name, known] : accounts_)
    all.push_back({name, known, {}});
  for (const auto& [key, name] : keys_)
    std::ranges::lower_bound(all, name, {}, &stored_account::name)->keys.push_back(key);
  std::string written;
  base::record_writer{written}(account_names_version, all);
  return written;
}

std::optional<std::string> account_names::name_of(const std::string& key) const {
  const auto found = keys_.find(key);
  return found == keys_.end() ? std::nullopt : std::optional{found->second};
}

void account_names::learn(const std::string& key, const account_site& site, const std::string& id,
                          const std::string& written) {
  if (keys_.size() >= keys_max)
    keys_.clear();
  const auto known = std::ranges::find_if(
      accounts_, [&](const auto& named) { return named.second.id == id && named.second.site.is_same_as(site); });
  auto name = known != accounts_.end() ? known->first : written;
  while (known == accounts_.end() && !accounts_.try_emplace(name, site, id).second)
    name += "-" + id;
  keys_[key] = std::move(name);
}

bool account_names::can_confuse(const account_site& site, const std::string& written) const {
  return std::ranges::any_of(
      accounts_, [&](const auto& named) { return named.first == written || named.second.site.is_same_as(site); });
}

} // namespace cafnode::session
