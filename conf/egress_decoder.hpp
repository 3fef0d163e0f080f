#pragma once

#include "conf/control_check.hpp"
#include "conf/decoder.hpp"
#include "conf/document.hpp"
#include "conf/loader.hpp"

#include <string>

namespace cafnode::conf {

/// Reads the entries of `egress.proxies` and `egress.groups`, and checks each. Every fault goes to the sink.
class egress_decoder {
public:
  egress_decoder(loaded& into, positions& where, fault_sink& sink, const proxy_rules& rules)
      : into_{&into}, where_{&where}, sink_{&sink}, rules_{&rules} {}

  /// An entry that repeats another is dropped with a warning. Each of the others has an id afterwards.
  void read_proxies(const document_node& list);

  void read_groups(const document_node& list);

  /// One entry, a map or a URL. Its id is empty unless it names one.
  [[nodiscard]] proxy_config read_proxy(const document_node& entry, const std::string& path);

private:
  [[nodiscard]] bool is_list(const document_node& list, const std::string& path, std::size_t most);
  [[nodiscard]] std::string entry_path(const document_node& entry, std::string_view list, std::size_t index);
  void read_member(scope in, const scopes& objects, const document_member& member, const std::string& path);
  void read_password(proxy_config& proxy, const document_node& value, const std::string& path);
  void note(const std::vector<control_fault>& faults, const std::string& path, position entry);

  loaded* into_;
  positions* where_;
  fault_sink* sink_;
  const proxy_rules* rules_;
};

} // namespace cafnode::conf
