#pragma once

#include "clients/cpp/error.hpp"

#include <optional>

namespace cafnode::strategy {

/// Whether another try, or another node, may give another answer.
[[nodiscard]] bool is_inconclusive(const error& why);

/// What the tries of one request add up to. Once a try has had no outcome, only an answer that tells what became of it
/// ends the doubt. Pure.
class request_tries {
public:
  /// `id` is that of the request's order, if it has one.
  explicit request_tries(std::string id) : id_{std::move(id)} {}

  /// False: it is not to be tried again.
  [[nodiscard]] bool take(error why);
  /// A later request for the same order must not be undone by a repetition of this one.
  void supersede();

  /// After the last try. `of_client` is why the client has ended, if it has.
  [[nodiscard]] error result(const std::optional<error>& of_client) const;

private:
  std::string id_;
  std::optional<error> last_;
  bool may_be_done_ = false;
  bool is_answered_ = false;
};

} // namespace cafnode::strategy
