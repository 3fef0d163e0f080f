#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace cafnode::orders {
class kept_ledger;
class order_records;
struct attempt;
} // namespace cafnode::orders

namespace cafnode::session {

/// What outlives the process. After a restart another id may log in, for the first one may be gone for good; it is
/// known all the same from when on the exchange was asked with another one.
struct owner_record {
  std::string client_id;
  std::int64_t since_ms = 0; // by this machine's clock; 0: it is the first
};

/// Under which client id the orders of a connection were placed. Credentials are read anew at each dial, and a file may
/// name another id by then: what that account says of the orders of the first is not true of them, and one that is not
/// there is not absent.
class order_owner {
public:
  /// `known` is what `keep` was last given, maybe by an earlier process.
  explicit order_owner(owner_record known = {}, std::function<void(const owner_record&)> keep = {});

  /// Why this id must not log in, while `orders` of the connection are open or in doubt; nothing: it may, and what is
  /// placed from now on is its own.
  std::optional<std::string> take(const std::string& client_id, std::uint32_t orders, std::int64_t now_ms);

private:
  std::string id_; // empty: nobody logged in yet
  owner_record known_;
  std::function<void(const owner_record&)> keep_; // empty: nobody keeps it
};

/// That of a ledger, as it stands in its records; null: nothing is kept.
[[nodiscard]] order_owner kept_owner(const std::shared_ptr<orders::order_records>& records, const std::string& ledger);

/// Whether an order was sent when its connection had another client id: if it is not found, it may be on the account of
/// that one.
[[nodiscard]] bool was_under_another_id(const orders::attempt& sent, orders::kept_ledger& ledger);

/// The client id with which the ledger's connection has logged in last.
[[nodiscard]] std::string client_id_of(orders::kept_ledger& ledger);

} // namespace cafnode::session
