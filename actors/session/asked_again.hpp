#pragma once

#include "actors/orders/intent.hpp"
#include "actors/session/order_messages.hpp"

namespace cafnode::session {

/// Gives `order` the average price of all fills of `whole`, weighted by their amounts, and the time at which the
/// exchange first had it.
void tell_whole_history(venues::order_report& order, const orders::intent& whole);

/// An order that was placed again has figures of its own for each time: its user is told those of all together.
void speak_of_whole(venues::order_report& order, const orders::intent& whole);

/// What an order is held to. What rests is placed again after a loss, unless its user says otherwise; what was to trade
/// at once is not.
[[nodiscard]] orders::order_terms terms_of(const place_order& wanted);

/// What is answered to an order whose id stands for `known`: the same contents are the same order. Whoever did not hear
/// the first answer asks once more, also while the connection is away. Pure.
[[nodiscard]] order_outcome answer_again(const orders::intent& known, const place_order& wanted);

} // namespace cafnode::session
