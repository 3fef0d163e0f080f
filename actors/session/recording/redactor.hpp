#pragma once

#include <deque>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::session::recording {

/// Takes keys, signatures, tokens and account IDs out of the texts of one connection. It knows them by the names of
/// their fields, and then also wherever an exchange repeats them. JSON stays JSON. Pure.
class redactor {
public:
  static constexpr std::size_t learned_max = 64;

  explicit redactor(std::vector<std::string> credentials) : credentials_{std::move(credentials)} {}

  [[nodiscard]] std::string redact(std::string_view text);

private:
  [[nodiscard]] std::string hide_fields(std::string_view text);
  void learn(std::string_view value, bool is_secret);

  std::vector<std::string> credentials_;
  std::deque<std::string> secrets_; // the oldest first
  std::deque<std::string> account_ids_;
};

} // namespace cafnode::session::recording
