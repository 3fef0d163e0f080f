#pragma once

#include "apps/ctl/fault.hpp"
#include "apps/ctl/setup/host_archive.hpp"
#include "conf/node_config.hpp"

#include <string>
#include <string_view>

namespace cafnode::setup {

/// What a user must know to make an API key at a venue.
struct key_guide {
  std::string_view testnet_site;
  std::string_view needs;        // goes on from "It needs"
  std::string_view id_title;     // what the exchange calls `client_id`
  std::string_view secret_title; // and `client_secret`
};

[[nodiscard]] key_guide key_guide_of(conf::venue venue) noexcept;

/// The private files that hold the parts of a key. A part without a file is asked for at the terminal.
struct key_sources {
  std::string id_file{};
  std::string secret_file{};
  std::string passphrase_file{};
};

/// The files of `venue` in a folder such as `cafctl init` makes.
[[nodiscard]] key_sources key_sources_in(const std::string& folder, conf::venue venue);

/// The key's files, by the names of key_file_name. No fault repeats a part of the key.
[[nodiscard]] base::result<file_set, ctl::ctl_fault> gather_key(conf::venue venue, const key_sources& from);

} // namespace cafnode::setup
