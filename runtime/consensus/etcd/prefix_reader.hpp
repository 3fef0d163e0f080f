#pragma once

#include "runtime/consensus/etcd/context.hpp"

namespace cafnode::consensus::etcd {

/// What etcd has below a prefix, at one revision.
struct prefix_content {
  revision_number revision = 0;
  key_value master{}; // an absent key has revision 0
  key_value head_key{};
  std::optional<head> top{};
  bool has_values = false;
  bool is_complete = false;              // the following were read
  std::vector<shared_value> values{};    // by key
  std::vector<std::string> unreadable{}; // keys

  /// Whether the values are those that the head speaks of.
  [[nodiscard]] bool is_intact() const { return top && unreadable.empty() && checksum_of(values) == top->checksum; }

  /// The keys that have to be written so that etcd has `wanted`.
  [[nodiscard]] std::vector<std::string> differences_to(std::span<const shared_value> wanted) const;
};

/// Reads the master and the head, and then the values in pages if they are wanted. One read at a time.
class prefix_reader {
public:
  using wants_values = std::function<bool(const prefix_content&)>;
  using on_read = std::function<void(base::result<prefix_content, failure>)>;

  explicit prefix_reader(context& shared) : shared_{shared}, calls_{shared} {}

  void read(wants_values wanted, on_read done);

  [[nodiscard]] bool is_reading() const noexcept { return done_ != nullptr; }

private:
  void read_page(std::string from);
  void finish(std::optional<failure> failed);

  context& shared_;
  call_scope calls_;
  prefix_content content_;
  on_read done_;
};

} // namespace cafnode::consensus::etcd
