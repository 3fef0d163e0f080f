#include "apps/ctl/setup/host_archive.hpp"

#include "conf/loopback.hpp"

#include <fmt/format.h>

#include <iterator>

namespace cafnode::setup {

namespace {

constexpr std::string_view archive_head = R"(#!/bin/sh
# The archive of {name}, which holds secrets. On that host, run it with sh.
name={name} folder={folder} key_folder={key_folder} address={address} package_bytes={package_bytes}
unpack() {{
)";

/// Unlike shell_word, this keeps a secret in memory that is wiped.
void append_put(base::wiped_text& script, const std::string& path, std::string_view text) {
  fmt::format_to(std::back_inserter(script), "put {} '", shell_word(path));
  for (const char c : text)
    script.append(c == '\'' ? std::string_view{"'\\''"} : std::string_view{&c, 1});
  script.append("'\n");
}

} // namespace

base::wiped_text host_archive(const host_layout& host, const file_set& own, const archive_extras& extras) {
  using fmt::arg;
  const auto& address = host.entry.address;
  const bool must_have_address = host.listen_address == address && !conf::is_loopback_address(address);
  base::wiped_text script;
  fmt::format_to(std::back_inserter(script), fmt::runtime(archive_head), arg("name", host.entry.name),
                 arg("folder", shell_word(host.folder)), arg("key_folder", shell_word(extras.key_folder)),
                 arg("address", must_have_address ? address : ""), arg("package_bytes", extras.package.size()));
  for (const auto& [name, text] : own)
    append_put(script, "host/" + name, text);
  for (const auto& [name, text] : extras.key)
    append_put(script, "key/" + name, text);
  if (!extras.first_push.empty())
    append_put(script, "host/first-push.yaml", extras.first_push);
  script.append("}\n").append(host_installer()).append(std::string_view{extras.package});
  return script;
}

} // namespace cafnode::setup
