#include "control/failovers/failover_recorder.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/pool/pool_board.hpp"
#include "control/failovers/failover_board.hpp"
#include "runtime/process/spawn.hpp"
#include "runtime/process/tell.hpp"

#include <set>

namespace cafnode::control {

/// What another thread hands to the recorder.
struct failover_work {
  std::function<void()> run;
};

} // namespace cafnode::control

CAFNODE_LOCAL_MESSAGE(cafnode::control::failover_work)

namespace cafnode::control {

namespace {

/// Whether the exchange has confirmed every order that the connection had when it changed hands.
bool has_orders_back(const pool::pool_picture& picture, const std::string& connection,
                     const pool::connection_row& row) {
  return std::ranges::none_of(row.inherited, [&](const pool::attempt_name& inherited) {
    const auto* order = pool::row_of(picture.state.ledger(connection)->book().live(), inherited.intent);
    return order != nullptr && order->is_wanted &&
           (orders::wants_again(*order) || orders::is_in_doubt(*order) || !order->latest().is_known());
  });
}

/// Accepts: failover_work.
/// Stops:   at once; the board has all that it knows.
class failover_recorder final : public process::process_base {
public:
  failover_recorder(caf::actor_config& config, failover_inputs inputs)
      : process_base{config, "cluster/failovers"}, inputs_{std::move(inputs)} {}

protected:
  caf::behavior behave() override {
    inputs_.board->on_news([post = poster()] { post([] {}); });
    step();
    return {[this](const failover_work& work) {
      work.run();
      step();
    }};
  }

private:
  static constexpr std::chrono::milliseconds restore_timed_every{10};
  static constexpr std::chrono::milliseconds step_every{250};
  static constexpr std::chrono::seconds watch_lasts{30};

  [[nodiscard]] std::function<void(std::function<void()>)> poster() {
    return [weak = address()](std::function<void()> work) {
      if (const auto self = caf::actor_cast<caf::actor>(weak))
        process::tell_anonymous(self, failover_work{std::move(work)});
    };
  }

  void step() {
    auto& board = *inputs_.board;
    const auto at = now().steady;
    if (at >= watch_due_)
      watch();
    const auto restoring = board.use([](const failover_book& book) { return book.restoring(); });
    for (const auto& connection : restoring)
      follow(connection, at);
    const auto wanted = board.use([at](failover_book& book) { return book.decide(at); });
    if (wanted && at >= write_due_)
      write(encode_failovers(*wanted));
    if (!restoring.empty())
      timer_ = after(restore_timed_every, [this] { step(); });
    else if (wanted || !is_watching() || board.use([at](const failover_book& book) { return book.is_busy(at); }))
      timer_ = after(step_every, [this] { step(); });
  }

  void follow(const std::string& connection, base::time_point at) {
    const auto [is_swept, is_back, adopted] = inputs_.pools->read([&connection](const pool::pool_picture& picture) {
      const auto* row = pool::row_of(picture.tables().connections, connection);
      return row == nullptr ? std::tuple{true, true, 0UZ}
                            : std::tuple{row->said.is_swept, has_orders_back(picture, connection, *row),
                                         picture.state.adopted_orders(connection)};
    });
    if (!is_swept) {
      sweeping_.insert(connection);
      return;
    }
    if (sweeping_.erase(connection) != 0)
      inputs_.board->use([&](failover_book& book) { book.see_swept(connection, at); });
    if (is_back)
      inputs_.board->use([&](failover_book& book) { book.see_restored(connection, adopted, at); });
  }

  [[nodiscard]] bool is_watching() const { return watch_due_ == base::time_point::max(); }

  void watch() {
    watch_due_ = base::time_point::max();
    inputs_.watch_log({resume_, std::string{failovers_key}, watch_lasts,
                       [this, post = poster()](const std::optional<consensus::changes>& page) {
                         post([this, page] { take(page); });
                       }});
  }

  void take(const std::optional<consensus::changes>& page) {
    watch_due_ = now().steady + (page ? base::duration{} : step_every);
    if (!page)
      return;
    // A scan from the beginning takes several pages in a large log, and each but the first counts as after a gap.
    if (page->has_gap && !std::exchange(is_scanning_, true)) {
      resume_ = revision_ = 0;
      return inputs_.board->use([](failover_book& book) { book.read({}); });
    }
    is_scanning_ = is_scanning_ && (page->has_gap || resume_ == 0);
    resume_ = page->resume;
    for (const auto& value : page->values) {
      revision_ = value.bytes ? value.revision : 0;
      inputs_.board->use([&value](failover_book& book) { book.read(decode_failovers(value.bytes.value_or(""))); });
    }
  }

  /// The write is conditional, so it does no harm from an old copy, and can be repeated.
  void write(std::string bytes) {
    write_due_ = base::time_point::max();
    inputs_.ask_log({consensus::act::write, {}, {0, std::string{failovers_key}, std::move(bytes), revision_}},
                    [this, post = poster()](const consensus::wish_answer&) {
                      post([this] { write_due_ = now().steady + step_every; });
                    });
  }

  failover_inputs inputs_;
  consensus::log_index resume_ = 0;
  consensus::log_index revision_ = 0; // of the record, as the book has it
  std::set<std::string> sweeping_;    // connections
  bool is_scanning_ = true;
  base::time_point watch_due_{};
  base::time_point write_due_{};
  process::timer timer_;
};

} // namespace

supervision::child_spec failover_recorder_child(process::home& home, failover_inputs inputs) {
  supervision::child_spec child;
  child.id = "failovers";
  child.start = [&home, inputs = std::move(inputs)](process::process_base& parent) -> supervision::start_outcome {
    auto made = process::try_spawn_process<failover_recorder>(parent.system(), &home, inputs);
    if (!made)
      return supervision::start_failed{made.fault()};
    return supervision::started{made.value()};
  };
  return child;
}

} // namespace cafnode::control
