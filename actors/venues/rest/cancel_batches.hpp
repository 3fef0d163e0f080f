#pragma once

#include "actors/venues/rest/order_calls.hpp"

#include <map>
#include <string>
#include <vector>

namespace cafnode::venues::rest {

/// Gathers the cancels of one moment into batches. Each cancel stays a request of `order_calls`, with an outcome of its
/// own, so that bounds these too. A batch is sent under the id of its first cancel.
class cancel_batches {
public:
  struct batch {
    std::vector<request_id> ids;
    std::string group;
    std::string rows; // between commas
  };

  /// `calls` outlives it.
  explicit cancel_batches(const order_calls& calls) : calls_{calls} {}

  /// `row` names the order in the exchange's words. Only cancels of one `group` share a batch.
  void add(request_id id, std::string row, std::string_view group = {});

  [[nodiscard]] bool has_unsent() const noexcept { return !unsent_.empty(); }

  /// All that were added and still wait, in as few batches as possible, which are of like sizes.
  [[nodiscard]] std::vector<batch> take_unsent(std::size_t size_max);

  /// The cancels of the batch that is answered, in the order of its rows. Empty: `id` names no batch.
  [[nodiscard]] std::vector<request_id> take_answered(request_id id);

private:
  struct cancel {
    request_id id = 0;
    std::string row;
  };

  const order_calls& calls_;
  std::map<std::string, std::vector<cancel>> unsent_; // by group
  std::map<request_id, std::vector<request_id>> sent_;
};

} // namespace cafnode::venues::rest
