#include "apps/ctl/config_offline.hpp"

#include "apps/ctl/cluster_schema.hpp"
#include "apps/ctl/output.hpp"
#include "conf/cluster_document.hpp"
#include "conf/egress_check.hpp"
#include "conf/egress_source.hpp"
#include "conf/loader.hpp"
#include "conf/proxy_lines.hpp"
#include "conf/scalar.hpp"
#include "conf/schema.hpp"
#include "conf/section_merge.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/terminal/text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::ctl {

namespace {

/// Whether YAML or JSON has this key anywhere. It need not be well formed.
bool has_key_named(const conf::source& text, const std::string& key) {
  for (std::uint32_t number = 1; number <= text.lines(); ++number) {
    const auto line = base::trim_blanks(text.line(number));
    if (line.starts_with('#') || line.starts_with("//"))
      continue;
    if (line.find(key + ":") != std::string_view::npos || line.find('"' + key + '"') != std::string_view::npos)
      return true;
  }
  return false;
}

/// Whether the file is meant as one that `egress.file` names.
bool is_file_of_proxies(const conf::source& text) {
  const auto has = [&text](const char* key) { return has_key_named(text, key); };
  if (has("apiVersion") || has("exchanges"))
    return false;
  if (has("proxies") || has("groups") || has("host"))
    return true;
  const auto lower = base::to_lower(text.text());
  const bool has_port = lower.find_first_of("0123456789") != std::string::npos || lower.find("port") != lower.npos;
  if (has_port && conf::is_line_list(text))
    return true;
  conf::egress_config section;
  section.file = text.name();
  const auto read = conf::load_egress(section);
  return std::ranges::count(read.faults, conf::fault_code::secret_literal, &conf::fault::code) != 0 ||
         std::ranges::any_of(read.config.proxies, [](const auto& each) { return each.port != 0; }) ||
         text.text().find("://") != std::string::npos;
}

/// Whether the file is meant as a cluster's configuration, even if its `kind` is missing or mistyped.
bool is_meant_for_cluster(const conf::source& text) {
  conf::fault_sink unused{text};
  const auto root = conf::parse_document(text, unused);
  if (!root)
    return false;
  if (const auto* kind = conf::member_of(*root, "kind")) {
    const auto word = base::to_lower(kind->text);
    if (word == "node")
      return false;
    if (word.starts_with("cluster") || !conf::nearest(word, {"cluster"}).empty())
      return true;
  }
  const auto* nodes = conf::member_of(*root, "nodes"); // may be a slip for `node`, whose keys are not sections
  return conf::member_of(*root, "regions") != nullptr ||
         (nodes != nullptr && !nodes->members.empty() && nodes->members.front().value.kind == conf::node_kind::map);
}

/// Not by its ID if it has a host: the ID of a list's line is a hash.
std::string proxy_label(const conf::proxy_config& proxy) {
  const auto host = proxy.host.find(':') == std::string::npos ? proxy.host : "[" + proxy.host + "]";
  return terminal::printable(host.empty() ? proxy.id : fmt::format("{}:{}", host, proxy.port));
}

/// Says what was understood, since a line that is read as a title or a comment is no fault.
std::string proxies_read_text(const conf::egress_config& egress) {
  constexpr std::size_t named_max = 10;
  const auto count = egress.proxies.size();
  auto out = fmt::format("{} {}", count, count == 1 ? "proxy" : "proxies");
  for (std::size_t i = 0; i < std::min(count, named_max); ++i)
    out += (i == 0 ? ": " : ", ") + proxy_label(egress.proxies[i]);
  if (count > named_max)
    out += fmt::format(" and {} more", count - named_max);
  for (const auto& group : egress.groups)
    out += fmt::format("; the group {} takes more from its list", terminal::printable(group.name));
  return out + "\n";
}

} // namespace

exit_code validate_config(const std::string& file, bool as_json) {
  const auto text = conf::read_text_file(file);
  const bool is_of_proxies = text && is_file_of_proxies({file, text.value()});
  conf::loaded read;
  if (is_of_proxies)
    read.config.egress.file = file;
  else
    read = conf::load_file(file);
  conf::check_egress_files(read, true); // those of a cluster are on its hosts
  if (text && !is_of_proxies && is_meant_for_cluster({file, text.value()}))
    read.faults = conf::cluster_document{file, text.value()}.check();
  if (as_json)
    put(conf::faults_to_json(read.faults) + "\n");
  else if (is_of_proxies)
    put(conf::format_faults(read.faults) +
        (read.usable() ? proxies_read_text(conf::load_egress(read.config.egress).config) : "") + file +
        (read.usable() ? ": ok" : ": not usable") + " as a file of proxies\n");
  else
    put(conf::format_faults(read.faults) + (read.usable() ? file + ": ok\n" : ""));
  return read.usable() ? exit_code::ok : exit_code::bad_config;
}

exit_code print_config_schema(bool cluster) {
  put(cluster ? cluster_schema() : conf::schema_to_json());
  return exit_code::ok;
}

} // namespace cafnode::ctl
