#include "chaos/strategies/copy_reader.hpp"

#include "chaos/plan/chance.hpp"
#include "chaos/strategies/client_events.hpp"

#include <fmt/format.h>

namespace cafnode::chaos {

namespace {

constexpr std::chrono::milliseconds copy_moves_every{1'700};

client_login login_of(const world& where, const rule_change& made) {
  const auto key = made.scope.substr(made.scope.find(':') + 1);
  return {key, secret_of_key(key), "copy", {}, 0, stream(where.plan().exchange_seed, key).next()};
}

} // namespace

copy_reader::copy_reader(world& where, strategy_history& history, const rule_change& key)
    : world_{where},
      history_{history},
      place_{history.copies.size()},
      moves_at_{where.time().now() + copy_moves_every},
      client_{where, login_of(where, key), *this} {
  history.copies.push_back({key.scope, key.reads_pool});
}

void copy_reader::tick(bool may_move) {
  if (!may_move || world_.time().now() < moves_at_)
    return client_.tick();
  moves_at_ = world_.time().now() + copy_moves_every;
  client_.move();
}

void copy_reader::on_note(std::size_t node, const std::string& text) {
  history_.lines.emplace(world_.age_us(), fmt::format("{}: {}: {}", history_.copies[place_].reader,
                                                      world_.computers()[node]->name(), text));
}

void copy_reader::on_subscribed(std::size_t node, const boost::json::object& result) {
  auto& copy = history_.copies[place_];
  const std::string name{result.at("stream").as_string()};
  const bool is_same_stream = std::exchange(stream_, name) == name;
  if (result.at("resumed").as_bool()) {
    ++history_.teeth["copy_resumed"];
    return;
  }
  if (is_same_stream)
    copy.trouble = world_.computers()[node]->name() + " does not resume its stream";
  copy.from_us = world_.age_us();
  copy.after = result.at("seq").to_number<std::uint64_t>();
  copy.first_rows = result.at("orders").as_array().size() + result.at("positions").as_array().size();
  copy.events.clear();
}

void copy_reader::on_event(std::size_t node, const boost::json::object& params) {
  history_.copies[place_].events.push_back({event_in(params), world_.age_us(), world_.computers()[node]->name()});
}

} // namespace cafnode::chaos
