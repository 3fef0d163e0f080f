#pragma once

#include "actors/orders/ledger.hpp"
#include "actors/session/gate_policy.hpp"
#include "actors/session/order_messages.hpp"
#include "actors/venues/event.hpp"

/// What users are answered, by what the ledger knows. Pure.
namespace cafnode::session::gate {

/// With the attempt that has this label, or the latest one.
[[nodiscard]] order_outcome outcome_of(const orders::intent& one, std::string_view label, outcome what);
/// Likewise; without an order if the ledger has forgotten it.
[[nodiscard]] order_outcome outcome_of(const orders::ledger& book, std::uint64_t intent, const std::string& label,
                                       outcome what);

/// The answer to a cancel of an order that is marked unwanted: done when nothing of it can live, refused when it was
/// filled, else in doubt.
[[nodiscard]] order_outcome cancel_outcome(const orders::intent& one);

/// Why this order can never be edited again; none: it can, now or later.
[[nodiscard]] std::optional<order_outcome> why_not_editable(const orders::intent& one);

[[nodiscard]] order_outcome refusal_for(gate_verdict verdict);

[[nodiscard]] refusal_reason reason_of(const venues::request_failed& failed) noexcept;

/// The refusal of a request that names its order by an ID which several orders have. None: it does not.
[[nodiscard]] std::optional<order_outcome> why_ambiguous(const orders::ledger& book, const std::string& name);

template<class Request>
[[nodiscard]] std::optional<order_outcome> why_ambiguous(const orders::ledger& book, const Request& wanted) {
  if constexpr (requires { wanted.name; })
    return why_ambiguous(book, wanted.name);
  else
    return std::nullopt;
}

} // namespace cafnode::session::gate
