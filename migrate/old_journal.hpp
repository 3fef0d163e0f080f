#pragma once

#include "actors/orders/open_records.hpp"
#include "actors/risk/profit_book.hpp"

namespace cafnode::migrate {

/// Reads the order journal of any earlier release, or the items of its backup, into a digest that knows only today's
/// records. A journal holds facts and no verdicts, so only its bytes are converted.
class journal_converter final : public store::digest {
public:
  /// `archive` has to outlive this.
  explicit journal_converter(store::digest& archive) noexcept : archive_{&archive} {}

  explicit journal_converter(std::unique_ptr<store::digest> archive) noexcept
      : owned_{std::move(archive)}, archive_{owned_.get()} {}

  void recall(std::string_view item) override;
  void apply(std::uint64_t number, std::string_view record) override;

  void write(const std::function<void(std::string_view)>& item) const override { archive_->write(item); }

  [[nodiscard]] bool is_of_later_release() const override { return archive_->is_of_later_release(); }

  [[nodiscard]] bool has_converted() const override { return has_converted_; }

private:
  /// The result is good until the next call.
  [[nodiscard]] std::string_view converted(std::string_view record);

  std::unique_ptr<store::digest> owned_;
  store::digest* archive_;
  std::string parts_; // of a long item
  std::string converted_;
  bool has_converted_ = false;
};

/// Opens the journal in `folder` through a journal_converter.
[[nodiscard]] orders::journal_opener converting_opener(std::string folder, store::journal_options options,
                                                       std::function<void(std::string_view)> tell);

/// Release 0.3.0 has a book of profits for each ledger, and not for each connection. None: it has left none.
[[nodiscard]] std::optional<risk::profit_book> profits_of_ledger(const orders::order_records& records,
                                                                 const std::string& ledger);

} // namespace cafnode::migrate
