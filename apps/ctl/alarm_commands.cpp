#include "apps/ctl/alarm_commands.hpp"

#include "apps/ctl/all_nodes.hpp"
#include "apps/ctl/output.hpp"
#include "apps/ctl/show.hpp"
#include "apps/ctl/views.hpp"
#include "control/generated/received.hpp"

#include <fmt/format.h>

#include <cctype>
#include <cstdlib>
#include <utility>

namespace cafnode::ctl {

namespace {

std::string acknowledged_text(received<api::alarms_acknowledged> done) {
  const auto count = done.count().get();
  auto out = fmt::format("{}: {}\n", done.node(), count == 0 ? "no alarm" : fmt::format("{} acknowledged", count));
  for (const auto each : done.latest())
    out += fmt::format("  {}  {}  {}: {}\n", each.at(), each.kind(), each.subject(), alarm_text(each));
  return out;
}

} // namespace

std::string user_name() {
  const char* name = std::getenv("USER");
  std::string out = name == nullptr ? "" : name;
  std::erase_if(out, [](unsigned char letter) { return std::isalnum(letter) == 0 && letter != '_' && letter != '-'; });
  return out.substr(0, 64);
}

exit_code acknowledge_alarms(const options& chosen, const std::string& why) {
  std::string target = "/api/v1/alarms/acknowledge";
  for (const auto& [name, text] : {std::pair{"who", user_name()}, std::pair{"why", why}})
    if (!text.empty())
      target += fmt::format("{}{}={}", target.find('?') == std::string::npos ? '?' : '&', name, percent_encoded(text));
  auto nodes = nodes_of_cluster(chosen);
  if (nodes.empty())
    nodes.push_back({{}, {}, {}, {}, true});
  auto code = exit_code::ok;
  for (const auto& node : nodes) {
    if (!node.is_self && node.state != "up" && node.state != "draining") { // alarms often come when one has just died
      if (node.state != "left" && !chosen.as_json)
        put(fmt::format("{}: not asked, since it is {}\n", printable(node.name), printable(node.state)));
      continue;
    }
    auto there = chosen.where;
    if (!node.is_self)
      there.relay = node.name;
    if (const auto done = client{there, chosen.timeout}.change("POST", target))
      put(chosen.as_json ? json_line(done.value()) : acknowledged_text(done.value()));
    else
      code = fail(chosen, done.fault());
  }
  return code;
}

} // namespace cafnode::ctl
