#include "sim/control_token.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>

namespace cafnode::sim {

base::result<base::secret, std::string> read_control_token(const std::string& path) {
  namespace files = std::filesystem;
  constexpr std::size_t length_min = 16, length_max = 256;
  std::error_code ignored;
  const auto status = files::status(path, ignored);
  std::ifstream file;
  if (files::is_regular_file(status))
    file.open(path, std::ios::binary);
  if (!file.is_open())
    return base::failure{fmt::format("cannot read the token file '{}'", path)};
  if ((status.permissions() & (files::perms::others_all | files::perms::group_write)) != files::perms::none)
    return base::failure{fmt::format("others can use the token file '{}': chmod 600 it", path)};
  std::array<char, 2 * length_max> bytes{};
  file.read(bytes.data(), bytes.size());
  std::string text{bytes.data(), static_cast<std::size_t>(file.gcount())};
  text.erase(text.find_last_not_of(" \t\r\n") + 1);
  if (text.size() < length_min || text.size() > length_max ||
      std::ranges::any_of(text, [](char c) { return c <= ' ' || c > '~'; }))
    return base::failure{fmt::format(
        "'{}' holds no token of 16 to 256 printable characters: make one with `openssl rand -hex 32`", path)};
  return base::secret{std::move(text)};
}

} // namespace cafnode::sim
