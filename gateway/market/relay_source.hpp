#pragma once

#include "gateway/event_loop.hpp"
#include "gateway/market/exchange_read.hpp"
#include "gateway/market/topic_table.hpp"
#include "gateway/rpc/json.hpp"

#include <map>
#include <memory>
#include <set>
#include <string>

namespace cafnode::gateway {

/// The way to another node's gateway.
struct relay_peer {
  std::string node;
  net::dial_options address;
  std::string token;
};

/// Market data from another node, over that node's gateway. The other node merges what this one is too slow for, as for
/// any reader. One connection; whoever owns it makes another when it has failed.
class relay_source final : private net::ws_link_handler {
public:
  /// Dials. `topics` outlives it; `on_news` is as for an exchange_source.
  relay_source(const event_loop& loop, relay_peer peer, topic_table& topics, std::function<void(const topic*)> on_news);
  relay_source(const relay_source&) = delete;
  relay_source& operator=(const relay_source&) = delete;
  /// Fails the reads that wait.
  ~relay_source() override;

  /// Of a public method, while it is live.
  void ask(const exchange_read& wanted, on_read done);
  /// Handles the frame for which it has called event_loop::wake.
  void step();
  void tick();

  [[nodiscard]] bool is_live() const noexcept { return is_live_ && trouble_.empty(); }

  /// Empty: it has not failed.
  [[nodiscard]] const std::string& trouble() const noexcept { return trouble_; }

  [[nodiscard]] const std::string& node() const noexcept { return peer_.node; }

private:
  void on_link_open() override;
  void on_link_frame() override;
  void on_link_closed(const net::close_info& info) override;

  std::uint64_t call(std::string_view method, const std::function<void(json_writer&)>& write_params);
  void subscribe();
  void ask_for_marks();
  void take_response(const json& message);
  [[nodiscard]] const topic* take_notification(const json& message);
  void fail(std::string why);

  const event_loop& loop_;
  relay_peer peer_;
  topic_table& topics_;
  std::function<void(const topic*)> on_news_;
  std::unique_ptr<net::ws_link> link_;
  std::set<topic_name> subscribed_;
  std::optional<std::uint64_t> version_; // of the topics that are subscribed
  std::map<std::string, on_read> reads_; // by the request's id
  std::uint64_t last_id_ = 0;
  base::time_point heard_at_;
  base::time_point marks_asked_at_{};
  bool has_frame_ = false;
  bool has_probed_ = false;
  bool is_live_ = false;
  std::string trouble_;
};

} // namespace cafnode::gateway
