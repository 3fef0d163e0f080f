#include "apps/ctl/setup/exchange_key.hpp"

#include "apps/ctl/setup/hidden_input.hpp"
#include "conf/secret_source.hpp"
#include "conf/venue_profile.hpp"
#include "runtime/base/standard_output.hpp"

#include <fmt/format.h>

namespace cafnode::setup {

namespace {

/// A part of an API key.
struct key_part {
  std::string_view name;  // in its flag and its file's name
  std::string_view title; // as the exchange's page calls it
  std::string source;     // the file to read it from; empty: ask
};

base::failure<ctl::ctl_fault> unusable_key(std::string message, std::string hint = "nothing was written") {
  return {{ctl::exit_code::usage, "usage", std::move(message), std::move(hint)}};
}

std::string file_hint(const key_part& part) {
  return fmt::format("give it in a file of mode 0600: --{}-file for `init`, --key-folder for `cluster init`",
                     part.name);
}

base::result<base::secret, ctl::ctl_fault> read_part(const key_part& part) {
  conf::auth_config auth;
  auth.method = conf::auth_method::client_signature;
  auth.client_secret = {conf::secret_origin::file, part.source};
  auto found = part.name == "secret" ? conf::resolve_client_secret(auth) : conf::resolve_secret(auth.client_secret);
  if (!found)
    return unusable_key(fmt::format("the key's {}: {}", part.title, found.fault()));
  return std::move(found).value();
}

base::result<base::secret, ctl::ctl_fault> ask_for_part(const key_part& part, const ctl::hidden_input& keyboard) {
  auto typed = keyboard.ask(fmt::format("{}: ", part.title));
  if (!typed || typed->empty())
    return unusable_key(fmt::format("no {} was typed", part.title));
  if (typed->reveal().starts_with("-----BEGIN "))
    return unusable_key("a key in PEM has several lines, and cannot be typed", file_hint(part));
  return std::move(*typed);
}

} // namespace

key_guide key_guide_of(conf::venue venue) noexcept {
  switch (venue) {
  case conf::venue::bybit:
    return {"https://testnet.bybit.com", "the right to trade, and a unified account in one-way mode", "API key",
            "API secret"};
  case conf::venue::okx:
    return {"https://www.okx.com, in demo trading", "the right to trade, and an account in net position mode",
            "API key", "secret key"};
  case conf::venue::binance:
    return {"https://demo.binance.com", "the right to trade futures, and an account in one-way mode", "API key",
            "secret key"};
  case conf::venue::deribit:
    break;
  }
  return {"https://test.deribit.com", "the scopes account:read_write and trade:read_write", "client ID",
          "client secret"};
}

key_sources key_sources_in(const std::string& folder, conf::venue venue) {
  const auto path = [&](std::string_view part) { return folder + "/" + key_file_name(venue, part); };
  return {path("id"), path("secret"), conf::profile_of(venue).has_passphrase ? path("passphrase") : ""};
}

base::result<file_set, ctl::ctl_fault> gather_key(conf::venue venue, const key_sources& from) {
  const auto& profile = conf::profile_of(venue);
  const auto guide = key_guide_of(venue);
  std::vector<key_part> parts{{"id", guide.id_title, from.id_file}, {"secret", guide.secret_title, from.secret_file}};
  if (profile.has_passphrase)
    parts.push_back({"passphrase", "passphrase", from.passphrase_file});
  else if (!from.passphrase_file.empty())
    return unusable_key(fmt::format("a key of {} has no passphrase", profile.title), "leave --passphrase-file out");
  file_set files;
  std::optional<ctl::hidden_input> keyboard;
  for (const auto& part : parts) {
    if (part.source.empty() && !keyboard) {
      if (!keyboard.emplace().is_open())
        return unusable_key(fmt::format("there is no terminal to ask for the {}", part.title), file_hint(part));
      base::write_error(fmt::format("Create an API key at {}.\nIt needs {}.\nWhat you type or paste is not shown.\n",
                                    guide.testnet_site, guide.needs));
    }
    const auto found = part.source.empty() ? ask_for_part(part, *keyboard) : read_part(part);
    if (!found)
      return base::failure{found.fault()};
    files[key_file_name(venue, part.name)].append(found.value().reveal()).push_back('\n');
  }
  return files;
}

} // namespace cafnode::setup
