#pragma once

#include "actors/orders/intent.hpp"
#include "actors/session/order_messages.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace cafnode::control {

namespace api {
struct fill;
struct order;
struct order_report;
struct order_with_attempts;
} // namespace api

/// What the exchange last said of an order, in a word; that it is in doubt stands apart.
[[nodiscard]] std::string_view word_of(venues::order_state state) noexcept;

/// What became of an order as a whole: that its remainder was refused after a loss does not undo what was there before.
[[nodiscard]] venues::order_state state_of(const orders::intent& one) noexcept;

/// What has to come before nothing is open about an order any more, in a word; none: nothing, or it just rests.
[[nodiscard]] std::optional<std::string_view> waits_for(const orders::intent& one) noexcept;

/// The answer to a request for an order of this connection: `outcome` is "done", "refused" or "in_doubt".
[[nodiscard]] std::string order_outcome_json(std::string_view connection, const session::order_outcome& outcome,
                                             std::string_view warning = {});

/// An order as its user sees it, however often it had to be placed.
[[nodiscard]] api::order describe_order(std::string_view connection, const orders::intent& one, bool is_deserted);

/// The same with each order at the exchange and each fill.
[[nodiscard]] api::order_with_attempts describe_whole_order(std::string_view connection, const orders::intent& one,
                                                            bool is_deserted);

/// One order at the exchange.
[[nodiscard]] api::order_report describe_report(const venues::order_report& order);

[[nodiscard]] api::fill describe_fill(const orders::fill& one);

} // namespace cafnode::control
