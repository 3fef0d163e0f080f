#pragma once

#include "actors/venues/bybit/connection.hpp"
#include "actors/venues/rest/client.hpp"

namespace cafnode::bybit {

using rest_outcome = venues::rest::outcome;

/// Bybit's REST API: signs requests, keeps to the limits that the answers tell, and turns every way of failing into a
/// `request_failed`. A ban ends the connection, until `survive_bans`.
class rest_client final : public venues::rest::client {
public:
  explicit rest_client(connection& link) : client{link}, link_{link} {}

  [[nodiscard]] connection& link() const noexcept { return link_; }

  /// From now on a ban fails the request alone: cancels can still leave on the trade lane. It is the outbox that keeps
  /// further requests from the banned address.
  void survive_bans() noexcept { survives_ban_ = true; }

  [[nodiscard]] venues::rest::call time_call() const override;

private:
  [[nodiscard]] venues::http_request sign(const venues::rest::call& what) override;
  [[nodiscard]] rest_outcome outcome_of(const entry& request, const venues::http_answer& answer) override;
  [[nodiscard]] rest_outcome read_answer(const entry& request, const venues::http_answer& answer);

  [[nodiscard]] bool holds_secrets(std::string_view path) const override { return path.starts_with("/v5/user/"); }

  connection& link_;
  bool survives_ban_ = false;
};

} // namespace cafnode::bybit
