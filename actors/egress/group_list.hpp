#pragma once

#include "actors/egress/file_mark.hpp"
#include "actors/egress/list_command.hpp"
#include "actors/egress/replenisher.hpp"
#include "conf/egress_source.hpp"

#include <memory>
#include <optional>
#include <string>

namespace cafnode::egress {

/// Sums up the warnings of a list that is in force; empty: there are none.
[[nodiscard]] std::string entries_left_out(const std::vector<conf::fault>& warnings);

/// The list of one group: reads its file when that changes, or runs its command now and then. The last good list stays
/// in force.
class group_list {
public:
  /// It is read again at the next `refresh`.
  void use(conf::proxy_group_config group);

  /// True: there is another list.
  bool refresh(base::time_point now);

  [[nodiscard]] replenisher& choice() noexcept { return choice_; }

  [[nodiscard]] const conf::proxy_group_config& group() const noexcept { return group_; }

  /// Empty: none.
  [[nodiscard]] std::string trouble() const;

  [[nodiscard]] const std::string& left_out() const noexcept { return left_out_; }

private:
  bool take(conf::proxy_list list);

  conf::proxy_group_config group_;
  replenisher choice_;
  file_watch file_;
  std::unique_ptr<list_command> command_;
  std::optional<base::time_point> ran_at_;
  std::string trouble_;
  std::string left_out_;
  bool was_read_ = false;
};

} // namespace cafnode::egress
