#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace cafnode::chaos {

/// Reads from the label of a node's order whose position it trades. The marks of keys are written down a second time
/// here, apart from the node's own maker of labels.
class holder_names {
public:
  /// Each shape of label has another mark of a key. Only with the names of the keys can they be told to be one
  /// holder's.
  explicit holder_names(const std::set<std::string>& keys);

  /// Empty: no key's. A mark that is none of those keys' stands for itself, behind a sign of its shape.
  [[nodiscard]] std::string of(std::string_view label) const;

  /// Whether that holder is only a mark, of a shape that another shape of label may contradict.
  [[nodiscard]] static bool is_unsure(std::string_view holder) noexcept;

private:
  std::map<std::string, std::string> keys_; // by shape and mark
};

} // namespace cafnode::chaos
