#pragma once

#include <memory>
#include <mutex>
#include <vector>

namespace cafnode::base {

/// Lends objects that keep their contents between uses, each to one borrower at a time. Nobody waits: where none is
/// spare, a new one is made. Any thread; what is lent may outlive the lender.
template<class Object>
class spare_objects {
public:
  static constexpr std::size_t kept_max = 3;

  /// It comes back when the last copy of the pointer is gone.
  [[nodiscard]] std::shared_ptr<Object> lend() const {
    std::unique_ptr<Object> object;
    if (const std::lock_guard guard{shelf_->mutex}; !shelf_->objects.empty()) {
      object = std::move(shelf_->objects.back());
      shelf_->objects.pop_back();
    }
    if (!object)
      object = std::make_unique<Object>();
    return {object.release(), [shelf = shelf_](Object* returned) {
              std::unique_ptr<Object> owned{returned};
              if (const std::lock_guard guard{shelf->mutex}; shelf->objects.size() < kept_max)
                shelf->objects.push_back(std::move(owned));
            }};
  }

private:
  struct shelf {
    std::mutex mutex;
    std::vector<std::unique_ptr<Object>> objects;
  };

  std::shared_ptr<shelf> shelf_ = std::make_shared<shelf>();
};

} // namespace cafnode::base
