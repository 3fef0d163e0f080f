#include "actors/venues/binance/listen_key.hpp"

#include "actors/venues/rest/query_string.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>

namespace cafnode::binance {

namespace {

constexpr key_set<1> listen_key_keys{"answer", 0, {"listenKey"}};

/// Empty: the answer has none.
std::string_view key_in(reader& in) {
  constexpr std::size_t key_bytes_max = 256;
  std::string_view key;
  in.walk(listen_key_keys, [&](std::size_t, std::string_view name) { return in.text(name, key); });
  return key.size() <= key_bytes_max ? key : std::string_view{};
}

} // namespace

void listen_key::start(std::function<void(const venues::request_failed&)> on_failure) {
  on_failure_ = std::move(on_failure);
  key_ = {};
  ask("POST");
}

void listen_key::ask(std::string method) {
  due_.reset();
  rest_.ask({.path = listen_key_path, .is_signed = false, .is_urgent = true, .method = std::move(method)},
            [this, is_first = key_.empty(), asked = link_.now().steady](const rest_outcome& answer) {
              is_first ? on_created(answer, asked) : on_renewed(answer, asked);
            });
}

void listen_key::on_created(const rest_outcome& answer, base::time_point asked) {
  if (answer.failure)
    return on_failure_(*answer.failure);
  key_ = base::secret{std::string{key_in(*answer.result)}};
  if (key_.empty())
    return on_failure_({0, 0, venues::disposition::unknown, std::string{listen_key_path} + ": the answer has no key"});
  renewed_at(asked);
  std::string query;
  venues::rest::add_parameter(query, "listenKey", key_.reveal());
  // The stream sends no other events.
  query += "&events=ORDER_TRADE_UPDATE/ACCOUNT_UPDATE/ALGO_UPDATE/MARGIN_CALL/listenKeyExpired";
  link_.out().open_lane(private_lane, {.name = "private", .path = "/private/ws?" + query, .later = true});
}

void listen_key::on_renewed(const rest_outcome& answer, base::time_point asked) {
  if (!answer.failure) {
    const auto key = key_in(*answer.result);
    // Another one means that ours has lapsed. A plain renewal need not name the key; a request for one must.
    if (!key.empty() && key != key_.reveal())
      return expired();
    if (!key.empty() || retry_in_ == base::duration{})
      return renewed_at(asked);
  } else if (answer.failure->code == code_unknown_listen_key) {
    return expired();
  }
  const base::duration longest = std::min<base::duration>(retry_max, link_.config().own.binance.listen_key_every);
  retry_in_ = std::max<base::duration>(retry_min, std::min(2 * retry_in_, longest));
  due_ = link_.now().steady + retry_in_;
  link_.out().emit(venues::upkeep_failed{"the listen key was not renewed: " +
                                             (answer.failure ? answer.failure->text : "the answer has no key"),
                                         retry_in_});
}

void listen_key::renewed_at(base::time_point asked) {
  renewed_ = asked;
  retry_in_ = {};
  due_ = asked + std::min<base::duration>(link_.config().own.binance.listen_key_every, trusted_for - retry_max);
}

void listen_key::expired() {
  link_.give_up(venues::give_up::unavailable, "the listen key has expired, so the account's stream is silent");
}

bool listen_key::is_in(std::string_view text) const noexcept {
  constexpr std::size_t piece = 8;
  const auto key = key_.reveal();
  for (std::size_t at = 0; at == 0 ? !key.empty() : at + piece <= key.size(); ++at)
    if (text.find(key.substr(at, piece)) != std::string_view::npos)
      return true;
  return text.find("listenKey") != std::string_view::npos;
}

void listen_key::tick() {
  if (!due_ || link_.now().steady < *due_)
    return;
  if (link_.now().steady - renewed_ >= trusted_for)
    return expired();
  if (CAFNODE_MUTANT(binance_key_deleted))
    return ask("DELETE");
  ask(retry_in_ == base::duration{} ? "PUT" : "POST"); // asking for the key renews it too, where PUT has failed
}

} // namespace cafnode::binance
