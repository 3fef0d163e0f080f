#pragma once

#include "apps/ctl/commands.hpp"

namespace cafnode::ctl {

/// What the command line says of a value of the log; an empty word says nothing.
struct value_wish {
  std::string key, text, epoch, if_revision, after;
  bool follow = false;
};

// These three end with 1 where there is no master.
[[nodiscard]] exit_code show_master(const options& chosen);
[[nodiscard]] exit_code explain_master(const options& chosen);
[[nodiscard]] exit_code show_log(const options& chosen);

/// Without a name, to the hedge.
[[nodiscard]] exit_code transfer_master(const options& chosen, const std::string& to);
[[nodiscard]] exit_code recover_log(const options& chosen, bool accepts_loss);
[[nodiscard]] exit_code get_value(const options& chosen, const value_wish& wanted);
[[nodiscard]] exit_code change_value(const options& chosen, const value_wish& wanted, bool removes);
[[nodiscard]] exit_code watch_values(const options& chosen, const value_wish& wanted);

} // namespace cafnode::ctl
