#pragma once

#include "apps/ctl/backup_state.hpp"

#include <boost/json/value.hpp>

namespace cafnode::ctl {

/// What a backup is of, and how much it holds; none of its values.
[[nodiscard]] boost::json::object backup_summary(const backup_state& saved, const std::string& file);

[[nodiscard]] std::string backup_text(const boost::json::value& summary);

/// What the operator does after a restore.
[[nodiscard]] boost::json::array next_steps(const restore_target& target);

} // namespace cafnode::ctl
