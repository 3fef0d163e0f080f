#include "actors/session/instrument_reader.hpp"

#include <caf/mailbox_element.hpp>
#include <fmt/format.h>

#include <utility>

namespace cafnode::session {

namespace {

/// A part of the list may take long on a slow link, so it counts as lost only after this long without progress. It must
/// not hang for ever, since markers wait for the list.
constexpr std::chrono::seconds part_stalls_after{10};
constexpr std::uint64_t part_progress_min = 1024; // more than heartbeats bring

} // namespace

instrument_reader::instrument_reader(process::process_base& owner, std::unique_ptr<venues::machine> machine,
                                     link_maker make_link, call_maker make_call, orders::instrument_reading reading,
                                     std::unique_ptr<recording::recorder> recorder)
    : owner_{&owner},
      reading_{std::move(reading)},
      runner_{std::move(machine), tools(std::move(make_link), std::move(make_call)), *this, std::move(recorder)} {
  runner_.start();
}

runner_tools instrument_reader::tools(link_maker make_link, call_maker make_call) {
  if (make_call)
    make_call = [this, make = std::move(make_call)](auto&&... given) {
      asks_by_http_ = true;
      return make(std::forward<decltype(given)>(given)...);
    };
  return {std::move(make_link), std::move(make_call), [this] { return owner_->now(); }, [this] { wake_owner(); },
          [this](base::duration wait) { tick_ = owner_->after(wait, [this] { wake_owner(); }); }};
}

std::optional<instrument_reader::outcome> instrument_reader::step() {
  runner_.step();
  return is_closed_ ? outcome_ : std::nullopt;
}

void instrument_reader::on_settled(const runner_input&) {
  if (!runner_.is_ready() || request_ != 0)
    return;
  auto part = reading_.next();
  if (!part)
    return finish({reading_.found().empty() ? "the exchange lists none" : ""});
  part_ = std::move(*part);
  request_ = runner_.call(&venues::machine::list_instruments, part_);
  if (request_ == 0)
    return finish({"the exchange has no such list"});
  watch_progress();
}

void instrument_reader::watch_progress() {
  stall_ = owner_->after(part_stalls_after, [this, before = runner_.lanes().bytes_received()] {
    if (request_ == 0 || outcome_ || asks_by_http_)
      return;
    if (runner_.lanes().bytes_received() - before >= part_progress_min)
      return watch_progress();
    finish({"nothing came of a part"});
    wake_owner();
  });
}

void instrument_reader::finish(outcome how) {
  if (!outcome_)
    outcome_ = std::move(how);
  runner_.close();
}

instrument_reader::outcome instrument_reader::outcome_of(const net::close_info& info) const {
  if (info.cause == net::close_cause::frame_too_big && request_ != 0)
    return {fmt::format("{} is larger than limits.instruments_max, and is left out until that is raised",
                        part_.empty() ? "its first part" : "the part " + part_),
            part_};
  return {fmt::format("{}: {}", net::to_string(info.cause), info.detail), {}, info.retry_after};
}

void instrument_reader::wake_owner() {
  owner_->enqueue(caf::make_mailbox_element(nullptr, caf::make_message_id(), {}, instrument_link_ready{}), nullptr);
}

void instrument_reader::on_closed(const net::close_info& info) {
  is_closed_ = true;
  if (!outcome_)
    outcome_ = outcome_of(info);
}

void instrument_reader::on_event(const venues::event& happened) {
  // Its short life says nothing against the address, where trading connections are to go on dialing.
  if (runner_.is_ready())
    runner_.lanes().acquit();
  if (const auto* listed = std::get_if<venues::instruments_listed>(&happened);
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
}

void instrument_reader::on_give_up(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) {
  finish({"the exchange ended it: " + std::string{text}, {}, retry_after, why == venues::give_up::banned});
}

} // namespace cafnode::session
