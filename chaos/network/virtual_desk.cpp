#include "chaos/network/virtual_desk.hpp"

#include <cstring>

namespace cafnode::chaos {

namespace {

/// The key is another one for each link, as that of a TLS session is.
std::shared_ptr<cluster::new_line> line_to(const cluster::member& other, const cluster::greeting& hello,
                                           std::shared_ptr<cluster::line> over) {
  auto made = std::make_shared<cluster::new_line>();
  made->line = std::move(over);
  made->use = hello.use;
  made->from = other;
  made->until = base::wall_time::max();
  made->beats_to = other.address;
  const std::array words{hello.from.life.id, hello.from.revision};
  std::memcpy(made->key.data(), words.data(), sizeof words);
  return made;
}

} // namespace

virtual_desk::virtual_desk(virtual_network& network, std::size_t place, sim::agenda& io, calls wanted)
    : network_{network}, place_{place}, io_{io}, calls_{std::move(wanted)} {
  network_.at(place_) = {&io_, [this](const auto& made) { accept(*made); }};
}

void virtual_desk::at(base::time_point due, std::function<void()> task) {
  io_.at(due, [alive = std::weak_ptr{alive_}, task = std::move(task)] {
    if (!alive.expired())
      task();
  });
}

std::uint64_t virtual_desk::begin(opening fresh) {
  openings_.emplace(++last_, std::move(fresh));
  at(io_.now().steady + patience, [this, number = last_] { fail(number, "it did not answer in time"); });
  return last_;
}

void virtual_desk::fail(std::uint64_t number, std::string why, bool is_refused) {
  if (const auto found = openings_.extract(number); found && !found.mapped().address.empty())
    calls_.on_dialed({found.mapped().address, found.mapped().hello.use, is_refused, std::move(why), {}, {}});
}

void virtual_desk::dial(std::string address, const cluster::greeting& hello) {
  const way over{place_, network_.place_of(address)};
  const auto now = io_.now().steady;
  auto due = now;
  for (const auto each : {over, over.back(), over, over.back()}) // TCP, and then TLS
    due += network_.ways().segment(each, 0, now) - now;
  at(due, [this, over, number = begin({std::move(address), hello})] { connect(number, over); });
}

/// In a virtual network a name is the one address that it stands for.
void virtual_desk::look_up_seed(std::string seed) {
  at(io_.now().steady, [this, seed = std::move(seed)] { calls_.on_looked_up({seed, {seed}, {}}); });
}

void virtual_desk::connect(std::uint64_t number, way over) {
  if (!openings_.contains(number) || network_.ways().is_cut(over) || network_.ways().is_cut(over.back()))
    return;
  const auto made = network_.connect(over);
  if (!made)
    return fail(number, "Connection refused", true);
  auto& one = openings_.at(number);
  one.line = made->line_at(0);
  one.line->write(written(one.hello));
  made->hear_once(0, [this, number](const auto& text) { hear_answer(number, text); });
}

void virtual_desk::hear_answer(std::uint64_t number, const std::optional<std::string>& text) {
  cluster::greeting_answer said;
  if (!text || !read(*text, said) || !openings_.contains(number))
    return fail(number, "the other end closed the link");
  const auto one = std::move(openings_.extract(number).mapped());
  calls_.on_dialed({one.address,
                    one.hello.use,
                    false,
                    {},
                    said,
                    said.verdict == cluster::verdict::welcome ? line_to(said.from, one.hello, one.line) : nullptr});
}

void virtual_desk::accept(memory_connection& from) {
  from.hear_once(1, [this, number = begin({.line = from.line_at(1)})](const auto& text) {
    if (const auto found = openings_.find(number); found != openings_.end() && text && read(*text, found->second.hello))
      calls_.on_visitor(number, found->second.hello);
  });
}

void virtual_desk::answer(std::uint64_t visit, cluster::greeting_answer said) {
  const auto found = openings_.extract(visit);
  if (!found)
    return;
  const auto& one = found.mapped();
  one.line->write(written(said));
  if (said.verdict == cluster::verdict::welcome)
    calls_.on_welcomed(line_to(one.hello.from, one.hello, one.line));
}

} // namespace cafnode::chaos
