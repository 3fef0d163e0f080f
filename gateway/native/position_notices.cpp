#include "gateway/native/position_notices.hpp"

#include "gateway/native/native_call.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>

namespace cafnode::gateway {

namespace {

class position_teller {
public:
  position_teller(client_socket& socket, bool resumes)
      : context_{socket.context()},
        key_{socket.key()->name},
        pools_{socket.key()->pools},
        sees_all_{!socket.key()->may_trade},
        in_snapshot_{resumes ? 0 : context_.rules()->positions().last()} {}

  /// Empty: all is told.
  std::string peek() {
    const auto rules = context_.rules();
    if (rules->positions().last() <= told_)
      return {};
    const risk::position_entry* next = nullptr;
    for (const auto& [name, row] : rules->positions().rows())
      if (is_due(*rules, row) && (next == nullptr || row.number < next->number))
        next = &row;
    if (next == nullptr) {
      told_ = rules->positions().last();
      return {};
    }
    peeked_ = next->number;
    return text_of(*rules, *next);
  }

  void pop() noexcept { told_ = peeked_; }

private:
  /// A pool's position concerns a strategy only where the pool's limit rests on it.
  [[nodiscard]] bool is_due(const risk::rule_book& rules, const risk::position_entry& row) const {
    if (row.number <= told_ || (row.is_certain && row.number <= in_snapshot_) ||
        (!pools_.empty() && std::ranges::count(pools_, row.pool) == 0))
      return false;
    if (row.is_certain ? CAFNODE_MUTANT(position_set_untold) : CAFNODE_MUTANT(position_doubt_untold))
      return false;
    const auto key = risk::key_in(row.scope);
    return key.empty() ? !sees_all_ && risk::has_position_limit(rules, row.scope, row.instrument)
                       : sees_all_ || key == key_;
  }

  /// Always of a key's position, also if the pool's has changed.
  [[nodiscard]] std::string text_of(const risk::rule_book& rules, const risk::position_entry& row) const {
    const std::string key{sees_all_ ? risk::key_in(row.scope) : std::string_view{key_}};
    const auto* own = rules.positions().find(risk::key_scope(key), row.pool, row.instrument);
    auto out = begin_notification("position");
    out.open_object().field("key", key).field("pool", row.pool).field("instrument", row.instrument);
    out.field("size", context_.stream()->position_of(key, row.pool, row.instrument).to_string());
    out.field("certain", own == nullptr || own->is_certain);
    out.field("reduce_only", risk::restriction(rules, key, row.pool, row.instrument) != nullptr);
    out.field("scope", risk::key_in(row.scope).empty() ? "pool" : "key").field("cause", to_string(row.cause));
    out.field("change",
              row.cause == risk::position_cause::expiry ? std::nullopt : std::optional{row.change.to_string()});
    return std::move(out.field("at_ms", row.at_ms).close_object().close_object()).take();
  }

  gateway_context& context_;
  std::string key_;
  std::vector<std::string> pools_; // empty: all
  bool sees_all_;
  std::uint64_t in_snapshot_;
  std::uint64_t told_ = 0;
  std::uint64_t peeked_ = 0;
};

} // namespace

side_notices position_notices(client_socket& socket, bool resumes) {
  const auto teller = std::make_shared<position_teller>(socket, resumes);
  return {[teller] { return teller->peek(); }, [teller] { teller->pop(); }};
}

} // namespace cafnode::gateway
