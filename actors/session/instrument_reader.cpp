#include "actors/session/instrument_reader.hpp"

#include <caf/mailbox_element.hpp>
#include <fmt/format.h>

#include <utility>

namespace cafnode::session {

instrument_reader::instrument_reader(caf::abstract_actor& owner, std::unique_ptr<venues::machine> machine,
                                     const link_maker& make_link, orders::instrument_reading reading)
    : owner_{&owner},
      machine_{std::move(machine)},
      reading_{std::move(reading)},
      link_{make_link(machine_->lanes().front(), *this)} {
  link_->open();
}

std::optional<instrument_reader::outcome> instrument_reader::step(base::moment now) {
  if (closed_)
    return outcome_ ? *outcome_ : outcome_of(*closed_);
  const bool has_opened = std::exchange(has_opened_, false);
  const bool has_frame = std::exchange(has_frame_, false);
  if (has_opened)
    machine_->open(now, *this);
  if (has_frame && !outcome_)
    machine_->receive(link_->frame(), now, *this);
  if (std::exchange(owes_heartbeat_, false) && !outcome_)
    machine_->answer_heartbeat(now, *this);
  if (is_ready_ && request_ == 0 && !outcome_)
    ask_next_part(now);
  if (has_opened || has_frame)
    link_->read_next();
  return std::nullopt;
}

void instrument_reader::ask_next_part(base::moment now) {
  auto part = reading_.next();
  if (!part)
    return finish({reading_.found().empty() ? "the exchange lists none" : ""});
  part_ = std::move(*part);
  request_ = machine_->list_instruments(part_, now, *this);
  if (request_ == 0)
    finish({"the exchange has no such list"});
}

void instrument_reader::finish(outcome how) {
  constexpr std::uint16_t normal_closure = 1000;
  if (outcome_)
    return;
  outcome_ = std::move(how);
  link_->close(normal_closure, "done");
}

instrument_reader::outcome instrument_reader::outcome_of(const net::close_info& info) const {
  if (info.cause == net::close_cause::frame_too_big && request_ != 0)
    return {fmt::format("{} is larger than limits.instruments_max, and is left out until that is raised",
                        part_.empty() ? "its first part" : "the part " + part_),
            part_};
  return {fmt::format("{}: {}", net::to_string(info.cause), info.detail), {}, info.retry_after};
}

// -- the socket -------------------------------------------------------------------------------------------------------

void instrument_reader::wake_owner() {
  owner_->enqueue(caf::make_mailbox_element(nullptr, caf::make_message_id(), {}, instrument_link_ready{}), nullptr);
}

void instrument_reader::on_link_open() {
  has_opened_ = true;
  wake_owner();
}

void instrument_reader::on_link_frame() {
  has_frame_ = true;
  wake_owner();
}

void instrument_reader::on_link_closed(const net::close_info& info) {
  closed_ = info;
  wake_owner();
}

// -- the machine ------------------------------------------------------------------------------------------------------

void instrument_reader::send(venues::lane, std::string_view frame) {
  link_->send(frame);
}

void instrument_reader::emit(const venues::event& happened) {
  if (const auto* reached = std::get_if<venues::stage_reached>(&happened)) {
    is_ready_ = reached->stage == venues::stage::resumed;
  } else if (std::holds_alternative<venues::test_requested>(happened)) {
    owes_heartbeat_ = true;
  } else if (const auto* listed = std::get_if<venues::instruments_listed>(&happened);
             listed != nullptr && listed->request == request_) {
    reading_.listed(*listed);
    request_ = 0;
  } else if (const auto* failed = std::get_if<venues::request_failed>(&happened);
             failed != nullptr && failed->request == request_) {
    if (failed->disposition == venues::disposition::unknown)
      finish({"a part was not answered: " + failed->text});
    reading_.refused();
    request_ = 0;
  }
  // Its short life says nothing against the address, where trading connections are to go on dialing.
  if (is_ready_)
    link_->acquit();
}

void instrument_reader::close(venues::give_up, std::string_view text, std::chrono::milliseconds retry_after) {
  finish({"the exchange ended it: " + std::string{text}, {}, retry_after});
}

} // namespace cafnode::session
