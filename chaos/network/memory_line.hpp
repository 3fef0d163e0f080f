#pragma once

#include "chaos/ways/way_map.hpp"
#include "runtime/cluster/links/line.hpp"
#include "sim/virtual/agenda.hpp"

#include <deque>
#include <memory>

namespace cafnode::chaos {

/// A TCP connection between two computers of a virtual world. What a process has written goes on travelling after its
/// end, as its kernel would have it. One thread.
class memory_connection : public std::enable_shared_from_this<memory_connection> {
public:
  /// End 0 is at `dialed.from`. Each end is served by its `io`, which stands still with its process. All outlive this.
  memory_connection(way_map& ways, way dialed, sim::agenda& world, std::array<sim::agenda*, 2> io);

  /// Over which this end sends.
  [[nodiscard]] way way_of(std::size_t end) const noexcept { return end == 0 ? dialed_ : dialed_.back(); }

  /// An end as a node has it.
  [[nodiscard]] std::shared_ptr<cluster::line> line_at(std::size_t end);

  /// Before that line is started: gets what the other end writes first, or none at its end.
  void hear_once(std::size_t end, std::function<void(const std::optional<std::string>&)> heard);

  /// The process at this end is gone: it writes nothing more, and nothing of it is called.
  void abandon(std::size_t end);

  void reset();

  /// What this end sends from now on is lost.
  void swallow(std::size_t end) noexcept { ends_[end].is_swallowed = true; }

private:
  class end_line;

  using chunk = std::optional<std::string>; // none: the end

  struct side {
    sim::agenda* io = nullptr;
    std::deque<std::pair<base::time_point, chunk>> sent{}; // on its way
    std::deque<chunk> came{};
    cluster::line::calls calls{};
    std::function<void(const chunk&)> once{};
    bool is_closed = false;
    bool is_swallowed = false;
  };

  void send(std::size_t end, chunk what);
  void carry(std::size_t end);
  void close(std::size_t end);
  void wake(std::size_t end);
  void deliver(std::size_t end);

  way_map& ways_;
  way dialed_;
  sim::agenda& world_;
  base::time_point made_;
  std::array<side, 2> ends_;
  base::rng pieces_{1};
};

} // namespace cafnode::chaos
