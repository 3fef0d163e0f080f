#include "actors/session/machine_maker.hpp"

#include "actors/session/from_config.hpp"
#include "actors/session/order_owner.hpp"
#include "actors/session/recording/recorder.hpp"
#include "actors/session/tenure.hpp"
#include "runtime/base/rng.hpp"

namespace cafnode::session {

namespace {

constexpr std::string_view not_the_pools_id =
    "the client id is not that of its pool: `cafctl pool rotate` takes a key of "
    "the same account that may read its ID; for another account put the old id back, and first cancel the orders "
    "and close the positions";

std::optional<std::string> pool_id_of(const wanted_connection& wanted) {
  if (wanted.as_spare)
    return wanted.as_spare->client_id;
  return wanted.tenure ? std::optional{wanted.tenure->client_id} : std::nullopt;
}

} // namespace

void add_machine_maker(session_outside& outside, const wanted_connection& wanted, const machine_maker_inputs& inputs) {
  outside.make_machine = [cell = inputs.cell, recorders = outside.recorders, nonces = base::rng{inputs.seed},
                          record = outside.record, clock = inputs.clock, pool_id = pool_id_of(wanted),
                          listing = inputs.listing,
                          owner = kept_owner(inputs.records, session_config_of(wanted).ledger)]() mutable
      -> base::result<std::unique_ptr<venues::machine>, std::string> {
    const auto now = cell->get();
    auto ready = with_login(machine_config_of(*now), now->entry->auth);
    if (!ready)
      return base::failure{ready.fault()};
    if (pool_id && *pool_id != ready.value().client_id)
      return base::failure{std::string{not_the_pools_id}};
    const auto orders = record->counters.orders_open + record->counters.orders_in_doubt;
    if (auto wrong = owner.take(ready.value().client_id, orders, base::to_unix_ms(clock->now().wall)))
      return base::failure{std::move(*wrong)};
    ready.value().nonce_seed = nonces.next();
    ready.value().listing = listing;
    if (ready.value().auth != venues::auth_method::none) // also without a timer: one may be switched on later
      ready.value().timer_tag = record->orders()->book().labels().tag();
    recorders->prepare(now->entry->record, venue_of(*now->exchange).name, now->name, ready.value());
    return venue_of(*now->exchange).make(std::move(ready).value());
  };
}

} // namespace cafnode::session
