#include "conf/diff.hpp"
#include "conf/egress_source.hpp"
#include "conf/loader.hpp"
#include "runtime/base/invariant.hpp"

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>

namespace {

// As a group's list, the same bytes give errors, or proxies that each have an address and an id of their own.
void read_as_proxy_list(const std::string& text) {
  namespace conf = cafnode::conf;
  conf::proxy_group_config group;
  group.name = "listed";
  const auto list = conf::parse_proxy_list("fuzz.txt", text, group);
  if (conf::has_errors(list.faults))
    return;
  std::set<std::string> ids;
  for (const auto& proxy : list.proxies) {
    CAFNODE_INVARIANT(ids.insert(proxy.id).second, "two proxies have one id");
    CAFNODE_INVARIANT(!conf::outgoing_address(proxy).empty(), "a proxy has no address");
    CAFNODE_INVARIANT(proxy.password.name.empty(), "a list refers to a secret");
  }
}

} // namespace

// Whatever the file holds: reading it ends, in a configuration or in faults with a place; what was accepted prints,
// reads back the same, and does not differ from itself.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* bytes, std::size_t size) {
  namespace conf = cafnode::conf;
  const std::string text{reinterpret_cast<const char*>(bytes), size};
  read_as_proxy_list(text);
  const auto read = conf::load_text("fuzz.yaml", text);
  CAFNODE_INVARIANT(conf::format_faults(read.faults).empty() == read.faults.empty(), "a fault without words");
  CAFNODE_INVARIANT(conf::faults_to_json(read.faults).size() >= 2, "faults are a JSON array");
  if (!read.usable())
    return 0;
  const auto printed = conf::print_config(read, false);
  const auto again = conf::load_text("printed.yaml", printed);
  CAFNODE_INVARIANT(again.usable(), "what was printed does not load");
  CAFNODE_INVARIANT(conf::print_config(again, false) == printed, "what was printed loads as something else");
  CAFNODE_INVARIANT(conf::diff(read.config, again.config).empty(), "what was printed differs");
  return 0;
}
