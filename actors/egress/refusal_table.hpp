#pragma once

#include "runtime/base/time.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace cafnode::egress {

/// A connection, or a node's checks of one proxy, and the key that it logs in with.
struct login_id {
  /// `key` is stored and sent to other nodes, so it has just enough of a secret to show that it has changed: one of so
  /// many values.
  static constexpr std::uint64_t secret_marks = 65'521;

  std::string connection; // the same on every node that may run it, and no other connection's
  std::uint64_t key = 0;  // another one after a change that may have mended the login
};

/// The waits after refused logins, for a later process and for other nodes. A refusal holds its connection back on
/// every node. A refusal of the key holds other connections back only on the node that met it: the cause may be that
/// node's address. Copies merge in any order. Pure.
class refusal_table {
public:
  static constexpr std::size_t entries_max = 64;
  static constexpr std::chrono::seconds wait_max{30};

  /// Before anything is added or merged.
  void set_node(std::string node) { node_ = std::move(node); }

  /// `is_of_key`: the exchange has refused the key itself, and not a later step of the set-up.
  void add(const login_id& login, bool is_of_key, base::duration wait, base::moment now);

  /// Ends all waits for this key: it was accepted.
  void lift_key(std::uint64_t key, base::moment now);

  /// Likewise for the key with which this connection was refused.
  void lift_connection(std::string_view connection, base::moment now);

  /// How long it has to wait on this node; zero: it may dial.
  [[nodiscard]] base::duration left(const login_id& login, base::time_point now) const;

  /// Whether a refusal of this connection is remembered, even one that is over.
  [[nodiscard]] bool knows(std::string_view connection) const;

  /// Whether `left` or `lift_key` could find anything.
  [[nodiscard]] bool has_unlifted() const;

  /// Whether a wait still lasts that this process has begun.
  [[nodiscard]] bool has_own_wait(base::time_point now) const;

  void forget_old(base::time_point now);

  /// Empty: there are none.
  [[nodiscard]] std::string written(base::moment now) const;

  /// `now` has the writer's wall clock. That may have been set meanwhile, so of two readings of one wait the longer
  /// counts. False: these are not its bytes.
  bool merge(std::string_view bytes, base::moment now);

  /// Grows with each change of what is written.
  [[nodiscard]] std::uint64_t version() const noexcept { return version_; }

private:
  struct entry {
    std::uint64_t key = 0;
    std::int64_t since_ms = 0; // Unix time; of two versions the later one counts
    base::time_point until{};
    bool is_lifted = false;
    bool is_own = false; // this process has met it, so `until` rests on no wall clock
  };

  void put(std::uint64_t name, entry made);
  [[nodiscard]] std::uint64_t name_at_node(std::uint64_t key) const;

  std::string node_;
  std::map<std::uint64_t, entry> entries_; // by the sum of a connection's name, or of a node's name and a key
  std::uint64_t version_ = 0;
};

} // namespace cafnode::egress
