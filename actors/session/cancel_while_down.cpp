#include "actors/session/cancel_while_down.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/session/cancels_committed.hpp"
#include "actors/session/gate/outcomes.hpp"
#include "runtime/process/tell.hpp"

namespace cafnode::session {

order_outcome cancel_taken(const orders::intent& one, const std::string& why) {
  auto answer = gate::cancel_outcome(one);
  if (answer.outcome == outcome::in_doubt) {
    answer.reason = refusal_reason::not_live;
    answer.text = why + ": the order is cancelled as soon as it is found, and not placed again";
  }
  return answer;
}

order_outcome cancel_while_down(const connection_record& connection, const std::string& name,
                                std::function<void()> durable, const std::string& note) {
  const auto ledger = connection.orders();
  const auto known = ledger ? ledger->find(name) : std::nullopt;
  auto answer = known ? cancel_taken(*known, connection.name() + " is down")
                      : refusal_of(refusal_reason::not_found, "no order has the id or label " + name);
  if (answer.outcome == outcome::refused || !known || !ledger->cancel(known->number, note, durable))
    durable();
  else if (const auto gate = connection.gate()) // it is late, or has come up meanwhile: a user's cancel needs no commit
    process::tell_anonymous(gate, cancels_committed{{known->number}});
  return answer;
}

} // namespace cafnode::session
