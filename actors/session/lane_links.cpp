#include "actors/session/lane_links.hpp"

#include "actors/session/messages.hpp"
#include "actors/session/write_permit.hpp"
#include "runtime/base/invariant.hpp"

#include <caf/mailbox_element.hpp>

#include <algorithm>
#include <limits>
#include <utility>

namespace cafnode::session {

/// One lane: turns callbacks into messages.
class lane_links::line final : public net::ws_link_handler {
public:
  line(caf::abstract_actor& owner, const write_permit& permit, venues::lane lane, std::uint32_t set)
      : owner_{&owner},
        permit_{&permit},
        lane_{lane},
        set_{set},
        frame_ready_{caf::make_message(link_frame_ready{lane, set})} {}

  void on_link_open() override { tell(caf::make_message(link_opened{lane_, set_})); }

  void on_link_frame() override {
    has_frame = true;
    tell(frame_ready_);
  }

  void on_link_ping() override {
    if (!std::exchange(ping_told, true))
      tell(caf::make_message(link_pinged{lane_, set_}));
  }

  bool may_write(std::uint64_t epoch) override { return permit_->holds(epoch); }

  void on_link_closed(const net::close_info& info) override {
    is_gone = true;
    tell(caf::make_message(link_gone{lane_, info, set_}));
  }

  void pass_to(caf::abstract_actor& owner, const write_permit& permit, std::uint32_t set) {
    owner_ = &owner;
    permit_ = &permit;
    set_ = set;
    frame_ready_ = caf::make_message(link_frame_ready{lane_, set});
    ping_told = false;
    if (has_frame)
      tell(frame_ready_);
  }

  std::unique_ptr<net::ws_link> link;
  bool ping_told = false; // and not read yet
  bool has_frame = false; // likewise
  bool is_gone = false;

private:
  void tell(caf::message content) {
    owner_->enqueue(caf::make_mailbox_element(nullptr, caf::make_message_id(), {}, std::move(content)), nullptr);
  }

  caf::abstract_actor* owner_;
  const write_permit* permit_;
  venues::lane lane_;
  std::uint32_t set_;
  caf::message frame_ready_; // one message, sent for every frame
};

lane_links::lane_links(caf::abstract_actor& owner, const write_permit& permit, std::uint32_t set) noexcept
    : owner_{&owner}, permit_{&permit}, set_{set} {}

void lane_links::swap(lane_links& other) noexcept {
  std::swap(set_, other.set_);
  std::swap(lines_, other.lines_);
  std::swap(dialed_, other.dialed_);
  std::swap(open_, other.open_);
  std::swap(closed_, other.closed_);
}

void lane_links::take_from(lane_links& other) {
  CAFNODE_INVARIANT(lines_.empty(), "a connection that has links took those of another");
  swap(other);
  std::swap(set_, other.set_);
  for (const auto& one : lines_)
    one->pass_to(*owner_, *permit_, set_);
}

bool lane_links::is_intact() const noexcept {
  return !lines_.empty() && std::ranges::none_of(lines_, [](const auto& one) { return one->is_gone; });
}

lane_links::~lane_links() = default;

bool lane_links::open(const std::vector<venues::lane_spec>& lanes, const link_maker& make) {
  CAFNODE_INVARIANT(lines_.empty(), "the links of a connection were opened twice");
  CAFNODE_INVARIANT(!lanes.empty() && lanes.size() <= std::numeric_limits<venues::lane>::max(),
                    "a connection has a lane, and not hundreds");
  for (std::size_t lane = 0; lane < lanes.size(); ++lane)
    lines_.push_back(std::make_unique<line>(*owner_, *permit_, static_cast<venues::lane>(lane), set_));
  for (std::size_t lane = 0; lane < lanes.size(); ++lane)
    if (!lanes[lane].later)
      dial(*lines_[lane], lanes[lane], make);
  return dialed_ == 0;
}

void lane_links::open_later(venues::lane lane, const venues::lane_spec& where, const link_maker& make) {
  CAFNODE_INVARIANT(lane < lines_.size() && !lines_[lane]->link, "a lane for later was opened that there is not");
  dial(*lines_[lane], where, make);
}

void lane_links::dial(line& one, const venues::lane_spec& where, const link_maker& make) {
  ++dialed_;
  one.link = make(where, one);
  one.link->open();
}

void lane_links::drop() {
  lines_.clear();
}

bool lane_links::opened(venues::lane lane) {
  CAFNODE_INVARIANT(lane < lines_.size() && open_ < dialed_, "a link opened that there is not");
  return ++open_ == dialed_;
}

bool lane_links::closed(venues::lane lane) {
  CAFNODE_INVARIANT(lane < lines_.size() && closed_ < dialed_, "a link ended that there is not");
  return ++closed_ == dialed_;
}

void lane_links::read_all() {
  for (const auto& one : lines_)
    if (one->link)
      one->link->read_next();
}

void lane_links::read_next(venues::lane lane) {
  lines_[lane]->has_frame = false;
  lines_[lane]->link->read_next();
  lines_[lane]->link->read_backlog(); // a line only puts messages into the mailbox
}

std::string_view lane_links::frame(venues::lane lane) const {
  return lines_[lane]->link->frame();
}

void lane_links::took_ping(venues::lane lane) {
  lines_[lane]->ping_told = false;
}

bool lane_links::send(venues::lane lane, std::string_view text, std::uint64_t epoch) {
  return lane < lines_.size() && lines_[lane]->link && lines_[lane]->link->send_marked(text, epoch);
}

void lane_links::close(std::uint16_t code, std::string_view reason) {
  for (const auto& one : lines_)
    if (one->link)
      one->link->close(code, reason);
}

void lane_links::proven() {
  for (const auto& one : lines_)
    if (one->link)
      one->link->proven();
}

void lane_links::acquit() {
  for (const auto& one : lines_)
    if (one->link)
      one->link->acquit();
}

std::uint64_t lane_links::bytes_received() const noexcept {
  std::uint64_t bytes = 0;
  for (const auto& one : lines_)
    bytes += one->link ? one->link->bytes_received() : 0;
  return bytes;
}

std::string lane_links::peer() const {
  for (const auto& one : lines_)
    if (one->link)
      return one->link->peer();
  return {};
}

} // namespace cafnode::session
