#include "actors/egress/group_list.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::egress {

namespace {

constexpr std::chrono::seconds rerun_after{5}; // when the command failed, or its list is too short

} // namespace

std::string entries_left_out(const std::vector<conf::fault>& warnings) {
  return warnings.empty() ? ""
                          : fmt::format("{} {}, the first in line {}: {}", warnings.size(),
                                        warnings.size() == 1 ? "warning" : "warnings", warnings.front().line,
                                        warnings.front().message);
}

void group_list::use(conf::proxy_group_config group) {
  group_ = std::move(group);
  file_ = {};
  command_.reset();
  ran_at_.reset();
}

bool group_list::take(conf::proxy_list list) {
  was_read_ = true;
  if (conf::has_errors(list.faults)) {
    trouble_ = conf::sum_up(list.faults);
    return false;
  }
  trouble_.clear();
  left_out_ = entries_left_out(list.faults);
  choice_.use(std::move(list.proxies));
  return true;
}

bool group_list::refresh(base::time_point now) {
  if (!group_.file.empty())
    return file_.has_changed(group_.file, now) && take(conf::read_proxy_list(group_));
  const auto pause =
      trouble().empty() ? group_.refresh_every : std::min<std::chrono::milliseconds>(group_.refresh_every, rerun_after);
  if (!command_ && (!ran_at_ || now - *ran_at_ >= pause))
    command_ = std::make_unique<list_command>(group_, now);
  auto ended = command_ ? command_->poll(now) : std::nullopt;
  if (!ended)
    return false;
  command_.reset();
  ran_at_ = now;
  if (*ended)
    return take(conf::parse_proxy_list("the output of its command", std::move(*ended).value(), group_));
  was_read_ = true;
  trouble_ = "its command " + ended->fault();
  return false;
}

std::string group_list::trouble() const {
  if (!trouble_.empty() || !was_read_ || choice_.lacks() == 0)
    return trouble_;
  return fmt::format("its list lacks {} working {} for a size of {}", choice_.lacks(),
                     choice_.lacks() == 1 ? "proxy" : "proxies", group_.size);
}

} // namespace cafnode::egress
