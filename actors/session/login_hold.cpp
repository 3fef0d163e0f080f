#include "actors/session/login_hold.hpp"

#include "runtime/base/points.hpp"

#include <algorithm>

namespace cafnode::session {

namespace {

constexpr std::chrono::seconds look_again{1};

} // namespace

base::duration login_hold::ask(who one, base::time_point now, bool insists) {
  if (!is_refused_ || trying_ == one || CAFNODE_MUTANT(refused_key_tried_on))
    return base::duration::zero();
  if (!insists && now < until_)
    return std::min<base::duration>(until_ - now, look_again); // it may end early: look now and then
  if (!insists && trying_ != 0)
    return look_again;
  trying_ = one;
  return base::duration::zero();
}

std::chrono::milliseconds login_hold::refused(who one, base::time_point now) {
  const auto wait = is_refused_ && CAFNODE_MUTANT(refused_key_rests_longer) ? 4 * rest : rest;
  until_ = now + wait;
  is_refused_ = true;
  if (trying_ == one)
    trying_ = 0;
  return wait;
}

void login_hold::accepted() {
  is_refused_ = false;
  trying_ = 0;
}

void login_hold::left(who one) {
  if (trying_ == one)
    trying_ = 0;
}

bool login_hold::is_holding(base::time_point now) {
  return is_refused_ && now < until_;
}

} // namespace cafnode::session
