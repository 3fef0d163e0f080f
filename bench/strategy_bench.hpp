#pragma once

#include "bench/report.hpp"

#include <chrono>

// The cases of `caf-bench gateway` whose strategies use the C++ client.
namespace cafnode::bench {

/// How an order case is run. Its name says so: the plain name, then `_tls` or not, then `_rested` or not.
struct order_variant {
  order_variant(std::string full_name, std::size_t rounds_asked);

  /// The pause before each measurement.
  [[nodiscard]] std::chrono::microseconds rest_or(std::chrono::microseconds usual) const;
  /// For a case that takes one round for each `divisor` that were asked for. A rested case takes fewer.
  [[nodiscard]] std::size_t rounds_by(std::size_t divisor) const;

  std::string name;
  std::string plain_name;
  bool uses_tls = false;
  bool is_rested = false;
  std::size_t rounds;
};

/// An order in a pool of three near nodes, beside the floor. The strategy's node is both the owner and the master.
[[nodiscard]] bench_case pool_place_case(const order_variant& variant, std::size_t connections);

/// The same where the owner is not the master: a case each for a strategy at the owner, the master and the third node.
[[nodiscard]] std::vector<bench_case> pool_place_apart_cases(const order_variant& variant);

/// A fill on its way to a strategy at the third node, beside strategies at the owner and at the master.
[[nodiscard]] bench_case pool_fill_case(const order_variant& variant);

/// An order at the home of a direct pool whose commits take 300 ms, beside a single node's own connection.
[[nodiscard]] bench_case direct_place_case(const order_variant& variant);

/// From a ticker to the order that it causes, through a single node, beside the relay.
[[nodiscard]] bench_case tick_to_trade_case(const order_variant& variant);

/// Edits per second in a near pool, beside the caf-node in the folder `other_programs` unless that is empty.
[[nodiscard]] bench_case pool_edits_case(const order_variant& variant, const std::string& other_programs);

} // namespace cafnode::bench
