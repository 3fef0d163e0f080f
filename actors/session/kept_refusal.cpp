#include "actors/session/kept_refusal.hpp"

#include "actors/egress/board.hpp"
#include "actors/session/connection_sockets.hpp"
#include "actors/session/session_context.hpp"
#include "conf/fingerprint.hpp"
#include "conf/secret_source.hpp"

#include <fmt/format.h>

namespace cafnode::session {

namespace {

std::uint64_t joined_text(std::uint64_t sum, std::string_view text) {
  for (const char each : text)
    sum = conf::joined(sum, static_cast<unsigned char>(each));
  return conf::joined(sum, text.size());
}

/// Of the settings that an exchange may refuse in a login or a set-up. No other change can have mended one.
std::uint64_t login_settings_of(const wanted_connection& wanted) {
  const auto& exchange = *wanted.exchange;
  auto sum = joined_text(wanted.identity, exchange.deribit.scope);
  for (const auto& other : exchange.url.hosts)
    sum = conf::joined(joined_text(sum, other.host), other.port);
  for (const auto& coin : exchange.bybit.settle_coins)
    sum = joined_text(sum, coin);
  sum = conf::joined(sum, static_cast<std::uint64_t>(wanted.entry->auth.method));
  sum = conf::joined(sum, static_cast<std::uint64_t>(exchange.okx.trade_mode));
  sum = conf::joined(sum, exchange.okx.demo ? 1U : 0U);
  return conf::joined(sum, exchange.cancel_on_disconnect ? 1U : 0U);
}

/// Reads the secrets as they are now.
egress::login_id login_id_of(const session_context& context) {
  const auto wanted = context.outside.sockets->wanted();
  const auto& auth = wanted->entry->auth;
  std::uint64_t mark = 0;
  if (const auto secret = conf::resolve_client_secret(auth))
    mark = joined_text(mark, secret.value().reveal());
  if (auth.passphrase.from != conf::secret_origin::none)
    if (const auto phrase = conf::resolve_secret(auth.passphrase))
      mark = joined_text(mark, phrase.value().reveal());
  auto key = joined_text(mark % egress::login_id::secret_marks, wanted->exchange->name);
  if (const auto id = conf::resolve_text(auth.client_id))
    key = joined_text(key, id.value());
  // A pool's settings may differ from node to node. Its owner lifts the refusal when they change.
  return {refusal_name_of(wanted->node, wanted->name),
          conf::joined(key, wanted->tenure ? 0 : login_settings_of(*wanted))};
}

egress::board* board_of_refusals(const session_context& context) {
  const auto& outside = context.outside;
  return outside.logins && outside.sockets ? outside.sockets->board().get() : nullptr;
}

} // namespace

std::string refusal_name_of(std::string_view node, std::string_view connection) {
  return fmt::format("{}/{}", node, connection);
}

void keep_refusal(session_context& context, bool is_of_key, base::duration wait) {
  context.inherits_refusal = false;
  if (auto* board = board_of_refusals(context))
    board->add_refusal(login_id_of(context), is_of_key, wait);
}

void lift_kept_refusals(const session_context& context) {
  if (auto* board = board_of_refusals(context); board != nullptr && board->has_refusals())
    board->lift_refusals_of_key(login_id_of(context).key);
}

base::duration inherited_wait(const session_context& context) {
  auto* board = context.inherits_refusal ? board_of_refusals(context) : nullptr;
  return board != nullptr && board->has_refusals() ? board->refusal_left(login_id_of(context)) : base::duration::zero();
}

} // namespace cafnode::session
