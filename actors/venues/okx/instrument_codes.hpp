#pragma once

#include "actors/venues/okx/rest_client.hpp"

#include <chrono>
#include <functional>
#include <map>
#include <string>

namespace cafnode::okx {

[[nodiscard]] venues::rest::call instruments_call(const connection& link);

/// The `instIdCode` of each instrument, without which the socket takes no request for an order. Codes differ between
/// OKX's sites, so each connection asks for its own.
class instrument_codes {
public:
  static constexpr std::chrono::seconds refresh_gap{5};

  struct entry {
    std::int64_t code = 0;
    std::string unusable; // as in instrument_rules
  };

  using handler = std::function<void(const std::optional<venues::request_failed>& failure)>;

  explicit instrument_codes(rest_client& rest) : rest_{rest} {}

  /// Asks for the list, and calls `done` as `rest_client::ask` does.
  void load(handler done);

  /// Asks for the list anew, unless that was done within `refresh_gap`.
  void refresh();

  [[nodiscard]] bool is_loading() const noexcept { return is_loading_; }

  /// False if the last request for the list has failed.
  [[nodiscard]] bool is_current() const noexcept { return is_current_; }

  /// nullptr: OKX does not list it.
  [[nodiscard]] const entry* find(std::string_view instrument) const;

private:
  [[nodiscard]] std::optional<venues::request_failed> take(const rest_outcome& answer);

  rest_client& rest_;
  std::map<std::string, entry, std::less<>> entries_;
  std::optional<base::time_point> refreshed_at_;
  bool is_loading_ = false;
  bool is_current_ = false;
};

} // namespace cafnode::okx
