#pragma once

#include "actors/orders/intent.hpp"
#include "actors/orders/spared_ids.hpp"

#include <boost/unordered/unordered_flat_map.hpp>

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace cafnode::orders {

/// Intents that are settled, packed: a million of them take some 200 MB, and putting one there never takes long. The
/// oldest make room for the newest.
///
/// An intent that leaves the shelf is *spared* while its ID is among the latest of its key, so that a repeated request
/// finds it. Only `find`, `peek`, `number_of_id` and `erase` see those.
class ended_shelf {
public:
  static constexpr std::size_t ids_of_key_max = 50'000; // and a fifth of the shelf at most
  static constexpr std::size_t spared_max = 100'000;    // and as many as the shelf at most

  explicit ended_shelf(std::size_t max);

  /// Puts it on top of the others; one that is there under its number is replaced.
  void put(intent one);

  /// `put` leaves the packing to this, or to the next change, so that an answer need not wait for it. No reader can
  /// tell.
  void pack();

  [[nodiscard]] bool has_unpacked() const noexcept { return unpacked_ != nullptr; }

  [[nodiscard]] std::optional<intent> find(std::uint64_t number) const;

  /// As `find`, without a copy; null: there is none.
  [[nodiscard]] std::shared_ptr<const intent> peek(std::uint64_t number) const;

  [[nodiscard]] bool contains(std::uint64_t number) const {
    return is_unpacked(number) || find_place(number) != nullptr;
  }

  void erase(std::uint64_t number);

  /// The latest that has this user's id, which is not empty; 0: none.
  [[nodiscard]] std::uint64_t number_of_id(std::string_view id) const;

  /// The latest of whose orders one has this id of the exchange's; 0: none. Looks through the latest few only.
  [[nodiscard]] std::uint64_t number_of_order(std::string_view order_id, std::string_view instrument = {}) const;

  [[nodiscard]] std::size_t size() const noexcept { return count_ + (unpacked_ ? 1 : 0); }

  /// All of them packed, oldest first, until `each` says false.
  void for_each(const std::function<bool(std::string_view)>& each) const;

  /// In the order in which they were put there, from that place on, until `each` says false. Gives the place of the
  /// last one, to go on behind: it stays good for as long as the shelf is there. 0 is before the oldest.
  std::uint64_t for_each_behind(std::uint64_t behind, const std::function<bool(const intent&)>& each) const;

  /// The place behind which the latest `count` stand, or a few less.
  [[nodiscard]] std::uint64_t place_before_latest(std::size_t count) const;

  /// The latest first, until `each` says false.
  void for_latest(const std::function<bool(const intent&)>& each) const;

  /// Puts a packed one on top. False: it cannot be read.
  [[nodiscard]] bool put_packed(std::string_view packed);

  /// The spared intents, packed. `put_spared` takes them back in this order.
  void for_each_spared(const std::function<void(std::string_view)>& each) const;
  void put_spared(const intent& order);

private:
  /// So many packed intents one behind the other; it goes as a whole.
  struct block {
    std::string bytes;
    std::vector<std::pair<std::uint64_t, std::uint32_t>> starts; // number and place, in order
  };

  struct place {
    std::uint64_t block = 0; // counted from the first there ever was
    std::uint32_t begin = 0;
    std::uint32_t size = 0;
  };

  // Small maps, so that none ever takes long to grow.
  static constexpr std::size_t shards = 256;
  using number_map = boost::unordered_flat_map<std::uint64_t, place>;
  using id_map = boost::unordered_flat_map<std::uint64_t, std::uint64_t>; // by hash

  void add(std::uint64_t number, std::string_view id, std::string_view packed);

  [[nodiscard]] bool is_unpacked(std::uint64_t number) const noexcept {
    return unpacked_ && unpacked_->number == number;
  }

  [[nodiscard]] bool needs_block_for(std::string_view packed) const noexcept;
  /// Where `pack` will put it.
  [[nodiscard]] std::uint64_t place_of_unpacked() const;
  void drop_oldest();
  void count_id(std::string_view id);
  void spare(std::uint64_t number, std::string_view id, std::string_view packed);
  void forget_surplus(std::string_view key);
  void forget_id(std::uint64_t number, std::string_view id);
  void for_latest_packed(const std::function<bool(std::string_view)>& each) const;
  [[nodiscard]] const place* find_place(std::uint64_t number) const;
  [[nodiscard]] std::string_view bytes_at(const place& where) const;

  std::size_t max_;
  std::size_t count_ = 0;
  std::deque<block> blocks_;
  std::uint64_t first_block_ = 0;
  std::vector<number_map> places_; // both are empty until the first order: 512 empty maps take 24 kB
  std::vector<id_map> ids_;
  std::shared_ptr<const intent> unpacked_; // the newest; null: all are in the blocks
  spared_ids<std::uint64_t> spared_numbers_;
  std::map<std::uint64_t, std::string> spared_; // packed, by number
};

} // namespace cafnode::orders
