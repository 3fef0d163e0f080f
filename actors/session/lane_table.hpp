#pragma once

#include "actors/session/socket_makers.hpp"

namespace cafnode::session {

/// The sockets of one connection, one for each lane. One thread.
class lane_table {
public:
  enum class news : std::uint8_t { opened, frame, ping, closed };

  class owner {
  public:
    virtual ~owner() = default;
    /// A ping is passed on again only after `took_ping`: a peer that only pings fills no queue.
    virtual void on_lane(venues::lane lane, news what) = 0;
    /// As net::ws_link_handler::may_write.
    [[nodiscard]] virtual bool may_write_marked(std::uint64_t mark) = 0;
  };

  /// `listener` outlives it.
  explicit lane_table(owner& listener) : owner_{listener} {}

  /// Drops all sockets silently, and makes room for so many lanes.
  void reset(std::size_t count = 0);
  /// Once for each lane, and again for a lane that is missing.
  void dial(venues::lane lane, const venues::lane_spec& where, const link_maker& make);

  [[nodiscard]] bool empty() const noexcept { return sockets_.empty(); }

  /// Null: it is not dialed, or is missing. So is an optional lane that the host lacks, and a later lane whose dial has
  /// failed.
  [[nodiscard]] net::ws_link* link(venues::lane lane) const noexcept {
    return lane < sockets_.size() && sockets_[lane] && !sockets_[lane]->is_missing ? sockets_[lane]->link.get()
                                                                                   : nullptr;
  }

  void each(const std::function<void(net::ws_link&)>& visit) const;

  void took_ping(venues::lane lane) { sockets_[lane]->has_ping = false; }

  /// Why a closed lane has ended. Where there are several, the text names it.
  [[nodiscard]] net::close_info end_of(venues::lane lane) const;
  /// Whether there are sockets, and none has ended.
  [[nodiscard]] bool is_intact() const;

  // As those of net::ws_link, for all of them.
  void proven() const;
  void acquit() const;
  void discard_unsent() const;
  [[nodiscard]] std::uint64_t bytes_received() const;
  [[nodiscard]] std::string peer() const;

private:
  struct socket final : net::ws_link_handler {
    socket(owner& to, venues::lane number, const venues::lane_spec& where)
        : listener{to}, lane{number}, name{where.name}, is_optional{where.is_optional}, is_dialed_later{where.later} {}

    void on_link_open() override;

    void on_link_frame() override { listener.on_lane(lane, news::frame); }

    void on_link_ping() override;
    void on_link_closed(const net::close_info& info) override;

    bool may_write(std::uint64_t mark) override { return listener.may_write_marked(mark); }

    owner& listener;
    venues::lane lane;
    std::string name;
    bool is_optional;
    bool is_dialed_later;
    bool has_opened = false;
    bool is_missing = false;
    bool has_ping = false;
    std::optional<net::close_info> end;
    std::unique_ptr<net::ws_link> link;
  };

  owner& owner_;
  std::vector<std::unique_ptr<socket>> sockets_; // null: not dialed
};

} // namespace cafnode::session
