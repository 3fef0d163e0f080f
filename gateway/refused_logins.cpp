#include "gateway/refused_logins.hpp"

#include "control/events/event_kinds.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/observe/generated/event_fields.hpp"

#include <utility>

namespace cafnode::gateway {

namespace {

/// The operator may know what the client must not: which of the name and the secret was wrong.
std::string cause_of(const risk::strategy_key* key, const login_fault& fault) {
  if (key == nullptr)
    return "the login names no key that this node knows";
  if (key->is_revoked)
    return "the key is revoked";
  return fault.is_wrong_secret ? "the secret is wrong" : fault.why;
}

} // namespace

std::optional<observe::event> refused_logins::add(const risk::rule_book& rules, const login_fault& fault,
                                                  base::moment now) {
  // An unknown name is never repeated: it may be a secret in the wrong field.
  const auto found = rules.keys().find(base::to_lower(fault.key));
  const auto* key = found != rules.keys().end() ? &found->second : nullptr;
  auto& so_far = by_key_[key != nullptr ? key->name : std::string{}];
  ++so_far.count;
  if (now.steady < so_far.quiet_until)
    return std::nullopt;
  so_far.quiet_until = now.steady + pause;
  const auto count = std::exchange(so_far.count, 0);
  std::erase_if(by_key_,
                [&rules](const auto& each) { return !each.first.empty() && !rules.keys().contains(each.first); });
  return observe::event{0,
                        now,
                        std::string{control::login_refused},
                        key != nullptr ? risk::key_scope(key->name) : std::string{"gateway"},
                        cause_of(key, fault),
                        {},
                        event_fields::login_refused{.count = count}};
}

} // namespace cafnode::gateway
