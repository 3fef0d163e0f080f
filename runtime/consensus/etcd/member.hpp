#pragma once

#include "runtime/consensus/etcd/diagnosis.hpp"
#include "runtime/consensus/etcd/import_driver.hpp"
#include "runtime/consensus/etcd/log_writer.hpp"
#include "runtime/consensus/etcd/request_relay.hpp"

namespace cafnode::consensus::etcd {

/// A node's part in a log that is on etcd, as a participant is in the embedded one. Pure: etcd, the other nodes and the
/// time are given to it. Its caller runs `turn` after each call and after each callback of the client.
class member {
public:
  struct effects {
    std::function<void(const std::string& node, packet)> send;
    std::function<void(base::lease)> hold;
    std::function<time_point()> now;
  };

  /// `etcd` outlives it.
  member(member_options options, client& etcd, effects out);

  void receive(const std::string& node, packet what);
  void see(const std::string& node, const sight& how);

  void look_around(surroundings around) { peers_.look_around(std::move(around)); }

  /// There is a new way to this node.
  void greet() noexcept { hello_due_ = {}; }

  /// `answered` is called within `tuning::stall`, perhaps at once, and does not call this.
  void ask(wish wanted, on_answer answered);

  /// Gives when there is more to do.
  time_point turn();

  [[nodiscard]] const std::string& node() const noexcept { return shared_.who.node; }

  [[nodiscard]] const log_mirror& mirror() const noexcept { return mirror_; }

  [[nodiscard]] bool is_leader() const noexcept { return writer_.has_value(); }

  [[nodiscard]] bool has_backup() const noexcept { return imports_.has_backup(); }

  [[nodiscard]] term_number epoch() const noexcept;
  /// Empty: none is known. This node only while its lease holds.
  [[nodiscard]] std::string_view master() const;
  [[nodiscard]] node_role role_of(std::string_view node) const;
  [[nodiscard]] stance says() const;
  [[nodiscard]] log_status status() const;

private:
  struct transfer {
    std::string successor;
    on_answer answered;
    time_point until;
  };

  void serve(wish wanted, on_answer answered);
  void hand_over(const std::string& to, on_answer answered);
  void recover(bool is_meant, on_answer answered);
  void follow_claim(bool is_hindered);
  void review();
  void settle_transfer();
  void hold_lease();
  void say_hello();
  [[nodiscard]] std::string why_no_master() const;
  [[nodiscard]] seat_status seat_of(const peer& one) const;

  effects out_;
  context shared_;
  peer_table peers_;
  log_mirror mirror_;
  claimant claims_{shared_, mirror_, peers_};
  import_driver imports_;
  diagnosis diagnosis_{shared_, mirror_, peers_};
  request_relay relay_;
  std::optional<transfer> transfer_;
  term_number led_ = 0; // the last epoch for which it had a writer
  election won_;
  base::lease lease_;
  time_point hello_due_{};
  time_point yield_due_{};
  std::optional<log_writer> writer_; // last: its end answers requests
};

} // namespace cafnode::consensus::etcd
