#include "actors/session/renewal_turn.hpp"

#include <charconv>
#include <cstdint>

namespace cafnode::session {

bool renewal_turn::take(key who, base::time_point now) {
  if (holder_ != nullptr && holder_ != who && now < until_)
    return false;
  holder_ = who;
  until_ = now + held_max;
  return true;
}

void renewal_turn::give_back(key who) {
  if (holder_ == who)
    holder_ = nullptr;
}

std::chrono::milliseconds renewal_delay(std::string_view connection, std::chrono::milliseconds limit) {
  constexpr std::chrono::milliseconds apart{1500};
  const auto digits = connection.substr(connection.find_last_not_of("0123456789") + 1);
  std::uint32_t number = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), number);
  return number == 0 || limit.count() <= 0 ? std::chrono::milliseconds{} : apart * (number - 1) % limit;
}

} // namespace cafnode::session
