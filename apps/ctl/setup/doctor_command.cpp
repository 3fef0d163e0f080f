#include "apps/ctl/output.hpp"
#include "apps/ctl/setup/commands.hpp"
#include "apps/ctl/setup/doctor.hpp"
#include "apps/ctl/show.hpp"

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

namespace cafnode::ctl {

namespace {

using setup::verdict;

std::size_t count_of(const setup::findings& found, verdict wanted) {
  return static_cast<std::size_t>(std::ranges::count(found, wanted, &setup::finding::verdict));
}

std::string findings_text(const setup::findings& found, const look& how) {
  constexpr std::size_t indent = 20;
  std::string text;
  for (const auto& each : found) {
    const tint color = each.verdict == verdict::ok     ? tint::good
                       : each.verdict == verdict::warn ? tint::warn
                                                       : tint::bad;
    text += fmt::format("{}  {:12}  {}\n", tinted(fmt::format("{:4}", to_string(each.verdict)), color, how), each.check,
                        printable(each.message));
    if (!each.advice.empty())
      text += fmt::format("{:{}}-> {}\n", "", indent, printable(each.advice));
  }
  return text + fmt::format("\n{} ok, {} warn, {} fail\n", count_of(found, verdict::ok), count_of(found, verdict::warn),
                            count_of(found, verdict::fail));
}

boost::json::value findings_json(const setup::findings& found) {
  boost::json::array list;
  for (const auto& each : found)
    list.push_back(boost::json::object{
        {"check", each.check},
        {"result", to_string(each.verdict)},
        {"message", printable(each.message)},
        {"advice", each.advice.empty() ? boost::json::value() : boost::json::value(printable(each.advice))}});
  return boost::json::object{{"ok", count_of(found, verdict::fail) == 0}, {"findings", std::move(list)}};
}

} // namespace

exit_code run_doctor(const options& chosen, const std::string& config_file, const std::string& state_folder) {
  const auto [found, has_stuck_checks] =
      setup::examine_host({config_file, state_folder, chosen.timeout, chosen.where.socket});
  put(chosen.as_json ? json_line(findings_json(found)) : findings_text(found, chosen.how));
  if (has_stuck_checks)
    std::_Exit(static_cast<int>(exit_code::failed));
  return count_of(found, verdict::fail) == 0 ? exit_code::ok : exit_code::failed;
}

} // namespace cafnode::ctl
