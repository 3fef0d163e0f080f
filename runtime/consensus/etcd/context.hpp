#pragma once

#include "runtime/consensus/etcd/records.hpp"
#include "runtime/consensus/group/participant.hpp"

#include <memory>

namespace cafnode::consensus::etcd {

/// A master commits at least so often, which shows every node that its watch is alive.
inline constexpr duration pulse_every = std::chrono::milliseconds{500};
/// For requests that carry megabytes.
inline constexpr duration bulk_timeout = std::chrono::seconds{5};

struct member_options {
  participant_options who;               // its placement does not count
  std::string prefix;                    // ends with a slash
  std::optional<log_content> restored{}; // from a backup; written into etcd unless that has it, or a later one
  duration compaction_within = std::chrono::minutes{30}; // else the operator is told
};

/// What the parts of one node's log on etcd share.
struct context {
  participant_options who;
  key_layout keys;
  client& etcd;
  std::function<time_point()> now;                          // by the lease's clock
  std::optional<failure> last_failure{};                    // since the last answer or commit
  bool is_full = false;                                     // until a write is seen again
  bool has_known_master = false;                            // since this node started
  std::size_t operations_max = transaction::operations_max; // of a batch; lower once etcd has refused one

  [[nodiscard]] bool is_denied() const noexcept { return last_failure && last_failure->is == failure::kind::denied; }
};

/// Asks etcd for one owner, whose callbacks end with it.
class call_scope {
public:
  explicit call_scope(context& shared) : shared_{shared} {}

  void transact(transaction wanted, duration timeout, std::function<void(outcome)> done) {
    shared_.etcd.transact(std::move(wanted), timeout,
                          guarded<outcome>([&shared = shared_, done = std::move(done)](outcome answer) {
                            shared.last_failure = answer ? std::nullopt : std::optional{answer.fault()};
                            shared.is_full = shared.is_full || (!answer && answer.fault().is == failure::kind::full);
                            done(std::move(answer));
                          }));
  }

  template<class Argument>
  [[nodiscard]] std::function<void(Argument)> guarded(std::function<void(Argument)> call) const {
    return [alive = std::weak_ptr{token_}, call = std::move(call)](Argument argument) {
      if (!alive.expired())
        call(std::move(argument));
    };
  }

  /// Nothing that was asked so far calls back.
  void cancel() { token_ = std::make_shared<bool>(); }

private:
  context& shared_;
  std::shared_ptr<bool> token_ = std::make_shared<bool>();
};

} // namespace cafnode::consensus::etcd
