#include "actors/session/login_hold.hpp"

#include "runtime/base/points.hpp"

#include <algorithm>

namespace cafnode::session {

namespace {

constexpr std::chrono::seconds look_again{1};

} // namespace

base::duration login_hold::ask(who one, base::time_point now, bool insists) {
  const std::lock_guard guard{mutex_};
  if (refusals_ == 0 || trying_ == one || CAFNODE_MUTANT(refused_key_tried_on))
    return base::duration::zero();
  if (!insists && now < until_)
    return std::min<base::duration>(until_ - now, look_again); // it may end early: look now and then
  if (!insists && trying_ != 0)
    return look_again;
  trying_ = one;
  return base::duration::zero();
}

std::chrono::milliseconds login_hold::refused(who one, base::time_point now) {
  const std::lock_guard guard{mutex_};
  const bool counts = refusals_ == 0 || trying_ == one || now >= until_;
  if (counts) {
    until_ = now + (refusals_ != 0 && CAFNODE_MUTANT(refused_key_rests_longer) ? 4 * rest : rest);
    ++refusals_;
    trying_ = 0;
  }
  return std::chrono::ceil<std::chrono::milliseconds>(until_ - now);
}

void login_hold::accepted() {
  const std::lock_guard guard{mutex_};
  refusals_ = 0;
  trying_ = 0;
}

void login_hold::left(who one) {
  const std::lock_guard guard{mutex_};
  if (trying_ == one)
    trying_ = 0;
}

bool login_hold::is_holding(base::time_point now) {
  const std::lock_guard guard{mutex_};
  return refusals_ != 0 && now < until_;
}

} // namespace cafnode::session
