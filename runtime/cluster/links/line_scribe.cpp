#include "runtime/cluster/links/line_scribe.hpp"

#include "runtime/base/deferred_work.hpp"
#include "runtime/cluster/links/parcel.hpp"
#include "runtime/process/reason.hpp"

#include <caf/actor_registry.hpp>
#include <caf/binary_deserializer.hpp>
#include <caf/io/basp/header.hpp>
#include <caf/io/scribe.hpp>

#include <algorithm>
#include <utility>

namespace cafnode::cluster {

namespace {

class line_scribe final : public caf::io::scribe {
public:
  line_scribe(broker_loop& loop, std::shared_ptr<line> over)
      : scribe{caf::io::connection_handle::from_int(++loop.last_line)}, loop_{loop}, line_{std::move(over)} {}

  /// BASP always asks for exactly so many bytes.
  void configure_read(caf::io::receive_policy::config how) override {
    wanted_ = how.second;
    if (std::exchange(is_started_, true) || !loop_.has_home())
      return;
    const caf::intrusive_ptr<line_scribe> self{this};
    line_->start({[self](std::string_view bytes) { self->take(bytes); }, [self] { self->detach(&self->loop_, true); }});
  }

  /// After each message. All that the broker sends in one turn leaves in one write.
  void flush() override {
    if (out_.size() - flushed_ > message_bytes_max)
      refuse_last();
    if (std::exchange(flushed_, out_.size()) == 0 && !out_.empty())
      loop_.post([self = caf::intrusive_ptr<line_scribe>{this}] { self->write(); });
  }

  void graceful_shutdown() override {
    line_->cut();
    detach(&loop_, false);
  }

  std::vector<char>& wr_buf() override { return out_; }

  std::vector<char>& rd_buf() override { return in_; }

  std::string addr() const override { return "node"; }

  std::uint16_t port() const override { return agent_port; }

  void ack_writes(bool) override {}

  void add_to_loop() override {}

  void remove_from_loop() override {}

private:
  void take(std::string_view bytes) {
    while (!bytes.empty() && !detached() && wanted_ <= message_bytes_max) {
      const auto part = bytes.substr(0, wanted_ - in_.size());
      in_.insert(in_.end(), part.begin(), part.end());
      bytes.remove_prefix(part.size());
      if (in_.size() < wanted_)
        return;
      consume(&loop_, in_.data(), in_.size());
      in_.clear();
    }
    if (wanted_ > message_bytes_max)
      line_->cut();
  }

  /// At once: orders, answers and fills must not wait behind the log lines and events of the thread's cycle.
  void write() {
    if (loop_.has_home())
      base::deferred_work{}.around([this] { line_->write({out_.data(), out_.size()}); });
    out_.clear();
    flushed_ = 0;
  }

  void refuse_last() {
    caf::io::basp::header head{};
    caf::binary_deserializer from{&loop_, out_.data() + flushed_, caf::io::basp::header_size};
    const bool is_read = !from(head);
    out_.resize(flushed_);
    out_.shrink_to_fit();
    ++loop_.too_long;
    if (head.operation == caf::io::basp::message_type::down_message) // those who watch have to hear of some end
      return line_->cut();
    const auto asked = caf::make_message_id(head.operation_data);
    const auto asker = is_read && asked.is_request() ? loop_.system().registry().get(head.source_actor) : nullptr;
    const auto why = process::make_reason(process::reason_code::refused, "a message to another node has 64 kB at most");
    if (asker)
      asker->enqueue(nullptr, asked.response_id(), caf::make_message(why), &loop_);
  }

  broker_loop& loop_;
  std::shared_ptr<line> line_;
  std::vector<char> in_, out_;
  std::size_t wanted_ = 0;  // of `in_`
  std::size_t flushed_ = 0; // of `out_`
  bool is_started_ = false;
};

} // namespace

caf::io::scribe_ptr make_line_scribe(broker_loop& loop, std::shared_ptr<line> over) {
  return caf::make_counted<line_scribe>(loop, std::move(over));
}

} // namespace cafnode::cluster
