#pragma once

#include "actors/pool/state/pool_command.hpp"

#include <functional>
#include <map>

namespace cafnode::pool {

/// Edits that wait in the log for the next owner of a connection, at most one for each live order. Pure.
class takeover_edits {
public:
  struct row {
    std::optional<base::numeric> amount;
    std::optional<base::numeric> price;
    std::string node;        // that took the request
    std::uint64_t entry = 0; // of the queue
    std::uint64_t epoch = 0; // of the connection then
  };

  using by_intent = std::map<std::uint64_t, row>;

  /// Merges the edit into what waits for its order, unless another node has added one that its sender had not seen.
  void add(const command::takeover_edit& edit, const std::string& sender, std::uint64_t entry);
  void drop(const std::string& connection, std::uint64_t intent);
  /// Drops the edits for which `is_over(connection, epoch)` holds.
  void drop_if(const std::function<bool(const std::string&, std::uint64_t)>& is_over);

  [[nodiscard]] by_intent of(const std::string& connection) const;

  [[nodiscard]] bool empty() const noexcept { return rows_.empty(); }

  template<class Archive>
  friend void fields(Archive& all, takeover_edits& of);
  template<class Archive>
  friend void old_fields(Archive& all, takeover_edits& of);

private:
  std::map<std::string, by_intent> rows_; // by connection; none is empty
};

} // namespace cafnode::pool
