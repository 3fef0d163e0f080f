#include "actors/venues/deribit/decode_state.hpp"
#include "actors/venues/wire/json_tree.hpp"

namespace cafnode::deribit {

namespace {

constexpr json::key_set<1> summaries_keys{"result", 1, {"summaries"}};
constexpr json::key_set<6> balance_keys{
    "summary", 4, {"currency", "balance", "equity", "available_funds", "initial_margin", "maintenance_margin"}};

bool read_balance(json::reader& in, venues::balance_report& to) {
  return in.walk(balance_keys, [&](std::size_t key, std::string_view name) {
    if (key == 0)
      return in.text(name, to.currency);
    if (key > 3)
      (key == 4 ? to.initial_margin : to.maintenance_margin) = venues::json::figure_at(in);
    return key > 3 || in.rounded_or_null(name, key == 1 ? to.balance : key == 2 ? to.equity : to.available);
  });
}

} // namespace

bool read_summaries(json::reader& in, std::vector<venues::balance_report>& to) {
  return in.walk(summaries_keys, [&](std::size_t, std::string_view name) {
    return in.each(name, [&] { return read_balance(in, to.emplace_back()); });
  });
}

} // namespace cafnode::deribit
