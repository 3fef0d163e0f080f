#pragma once

#include "actors/venues/machine.hpp"

#include <memory>
#include <string>
#include <vector>

namespace cafnode::bench {

/// A frame with the room behind it that a machine may read.
struct padded_frame {
  static constexpr std::size_t padding = 64;

  explicit padded_frame(std::string text) : bytes{std::move(text)}, size{bytes.size()} { bytes.append(padding, '\0'); }

  [[nodiscard]] std::string_view text() const { return std::string_view{bytes}.substr(0, size); }

  std::string bytes;
  std::size_t size = 0;
  std::vector<std::size_t> chain_ids{}; // where the ids end by which a book's changes follow each other
};

/// A venue's machine that is live on the channels of some frames. As its outbox it takes everything and keeps a count,
/// so that nothing can be left out by the compiler.
class decode_machine final : private venues::outbox {
public:
  /// Marks the `chain_ids` of frames that cannot be played twice as they are.
  decode_machine(std::string_view venue, std::vector<padded_frame>& frames);

  /// Whether it became one event, and no fault. The frame is made ready for its next turn.
  bool receive(padded_frame& frame);

private:
  void open_deribit(const std::vector<padded_frame>& frames);
  void open_bybit(std::string_view first);
  void open_okx(std::string_view first);
  void open_binance(std::vector<padded_frame>& frames);
  void open(std::string_view venue, std::vector<std::string> channels);
  void feed(venues::lane lane, std::string frame);
  void answer_http(const std::string& body);

  void send(venues::lane, std::string_view frame) override { last_sent_ = frame; }

  void emit(const venues::event& happened) override;

  void close(venues::give_up, std::string_view, std::chrono::milliseconds) override { ++faults_; }

  bool ask(const venues::http_request& request) override;

  std::unique_ptr<venues::machine> machine_;
  venues::lane lane_ = venues::first_lane; // of the frames
  std::string last_sent_;
  std::vector<venues::request_id> asked_;
  std::size_t events_ = 0; // of the kinds that the frames carry
  std::size_t faults_ = 0;
};

} // namespace cafnode::bench
