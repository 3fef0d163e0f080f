#pragma once

#include "control/config/store_files.hpp"

#include <string>
#include <string_view>

namespace cafnode::control {

/// A folder that only this user can write to, or a container's volume, and held: no other process can open it as long
/// as this lives.
class store_folder final : public store_files {
public:
  /// Opens the folder at `path`, made with mode 0700 if it is missing, and holds it by a lock on `config.lock` in it.
  [[nodiscard]] static store_result<store_folder> open(const std::string& path);

  store_folder(store_folder&& other) noexcept;
  store_folder(const store_folder&) = delete;
  store_folder& operator=(const store_folder&) = delete;
  store_folder& operator=(store_folder&&) = delete;
  ~store_folder() override;

  [[nodiscard]] std::string path_of(std::string_view name) const override;
  [[nodiscard]] store_result<bool> has(std::string_view name) const override;
  [[nodiscard]] store_result<stored> make_file(std::string_view name) const override;
  [[nodiscard]] store_result<stored> remove_file(std::string_view name) const override;
  [[nodiscard]] store_result<stored> rename_file(std::string_view from, std::string_view to) const override;

private:
  store_folder(std::string path, int folder, int lock) noexcept;

  std::string path_;
  int folder_;
  int lock_;
};

/// The fault for what the system refused with `error` (errno).
[[nodiscard]] store_fault system_fault(int error, const std::string& what);

} // namespace cafnode::control
