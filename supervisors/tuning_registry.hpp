#pragma once

#include "supervisors/tuning_rules.hpp"

#include <caf/actor.hpp>

#include <map>
#include <mutex>
#include <optional>
#include <vector>

namespace cafnode::supervision {

/// The operator's rules for one node, and the supervisors that run under them. A supervisor enrolls when it starts, so
/// the rules hold for every incarnation. Any thread.
class tuning_registry {
public:
  /// A `change_tuning` that is due.
  struct update {
    std::string path;
    caf::actor supervisor;
    tuning settings;
  };

  /// Returns the settings to start with.
  [[nodiscard]] tuning enroll(const caf::actor& supervisor, supervisor_profile profile);
  void withdraw(caf::actor_id supervisor);

  /// Those that the rules give now.
  [[nodiscard]] tuning settings_for(const supervisor_profile& profile) const;

  /// They count at once for supervisors that start. Those that run need their `take_updates`.
  void set_rules(std::vector<tuning_rule> rules);

  /// An update is returned again and again until it is confirmed.
  [[nodiscard]] std::vector<update> take_updates();
  void confirm(const update& done);

  [[nodiscard]] std::vector<supervisor_profile> profiles() const;

private:
  struct entry {
    caf::weak_actor_ptr supervisor;
    supervisor_profile profile;
    std::optional<tuning> in_force; // none: unknown, since an update is on its way
  };

  mutable std::mutex mutex_;
  std::vector<tuning_rule> rules_;
  std::map<caf::actor_id, entry> entries_;
};

} // namespace cafnode::supervision
