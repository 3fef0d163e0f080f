#pragma once

#include "actors/venues/bybit/connection.hpp"
#include "actors/venues/rest/subscriptions.hpp"

namespace cafnode::bybit {

using venues::rest::topic;

/// The topics of the public lane.
class subscriptions final : public venues::rest::subscriptions {
public:
  static constexpr std::size_t topics_per_request = 10;  // the limit of spot
  static constexpr std::size_t topic_bytes_max = 21'000; // Bybit's, for all of one connection

  explicit subscriptions(connection& link) : venues::rest::subscriptions{link, topics_per_request} {}

  void on_answer(const frame_head& head);

private:
  void send_request(bool subscribes, venues::request_id id, std::span<const std::string> names) override;
  [[nodiscard]] std::string instrument_of(std::string_view name) const override;
  [[nodiscard]] std::vector<std::string> helpers_of(std::string_view name) const override;
  [[nodiscard]] std::string_view why_too_many(std::size_t topics, std::size_t bytes) const override;
};

} // namespace cafnode::bybit
