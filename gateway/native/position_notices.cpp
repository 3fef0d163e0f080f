#include "gateway/native/position_notices.hpp"

#include "gateway/native/native_call.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>

namespace cafnode::gateway {

namespace {

orders::position_table::row row_without_key(gateway_context& context, std::string_view pool,
                                            std::string_view instrument) {
  return orders::position_table::without_key(context.stream()->positions().rows_of(pool, instrument));
}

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
    if (!sees_all_)
      return text_of(*rules, *next, key_);
    const std::string key{half_told_ == peeked_ ? std::string_view{} : risk::key_in(next->scope)};
    has_second_half_ =
        !key.empty() && !context_.stream()->positions().find(next->pool, {}, next->instrument).transferred.is_zero();
    return text_of(*rules, *next, key);
  }

  void pop() noexcept { (has_second_half_ ? half_told_ : told_) = peeked_; }

private:
  /// A pool's position concerns a strategy only where the pool's limit rests on it.
  [[nodiscard]] bool is_due(const risk::rule_book& rules, const risk::position_entry& row) const {
    if (row.number <= told_ || (row.is_certain && row.number <= in_snapshot_) ||
        (!pools_.empty() && std::ranges::count(pools_, row.pool) == 0))
      return false;
    if (row.is_certain ? CAFNODE_MUTANT(position_set_untold) : CAFNODE_MUTANT(position_doubt_untold))
      return false;
    const auto key = risk::key_in(row.scope);
    return key.empty() ? sees_all_ || risk::has_position_limit(rules, row.scope, row.instrument)
                       : sees_all_ || key == key_;
  }

  [[nodiscard]] base::numeric size_of(const std::string& key, const risk::position_entry& row) const {
    if (!key.empty())
      return context_.stream()->position_of(key, row.pool, row.instrument);
    return sees_all_ ? row_without_key(context_, row.pool, row.instrument).size() : base::numeric{};
  }

  /// Always of a key's position, or of the one without a key, also if the pool's has changed.
  [[nodiscard]] std::string text_of(const risk::rule_book& rules, const risk::position_entry& row,
                                    const std::string& key) const {
    auto out = begin_notification("position");
    out.open_object().field("key", key).field("pool", row.pool).field("instrument", row.instrument);
    out.field("size", size_of(key, row).to_string());
    out.field("certain", is_position_certain(rules, key, row.pool, row.instrument));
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
  // In a corrected pool, a key's row also moves the position without a key, so a read-only key gets two notifications.
  std::uint64_t half_told_ = 0;
  bool has_second_half_ = false;
};

} // namespace

side_notices position_notices(client_socket& socket, bool resumes) {
  const auto teller = std::make_shared<position_teller>(socket, resumes);
  return {[teller] { return teller->peek(); }, [teller] { teller->pop(); }};
}

base::numeric position_after(gateway_context& context, const orders::order_event& event) {
  if (!event.order.key.empty())
    return event.fill->position;
  return event.fill->position +
         row_without_key(context, context.names.pool_of(event.order.connection), event.order.terms.instrument)
             .transferred;
}

} // namespace cafnode::gateway
