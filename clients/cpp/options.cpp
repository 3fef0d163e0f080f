#include "clients/cpp/options.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <system_error>

namespace cafnode::strategy {

namespace {

std::string variable(const char* name, const char* otherwise = "") {
  const char* value = std::getenv(name);
  return value != nullptr ? value : otherwise;
}

} // namespace

outcome<client_options> options_from_environment() {
  constexpr std::size_t secret_bytes_max = 4'096;
  client_options made{.key = variable("CAF_KEY"),
                      .secret = variable("CAF_SECRET"),
                      .ca_file = variable("CAF_GATEWAY_CA"),
                      .copy = variable("CAF_COPY")};
  if (const auto path = variable("CAF_SECRET_FILE"); !path.empty()) {
    std::ifstream file{path};
    made.secret.resize(secret_bytes_max);
    file.read(made.secret.data(), secret_bytes_max);
    if (!file.is_open() || file.bad())
      return base::failure{
          error{error_kind::refused, "bad_request",
                "CAF_SECRET_FILE cannot be read: " + path + ": " + std::generic_category().message(errno)}};
    made.secret.resize(static_cast<std::size_t>(file.gcount()));
    if (constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF"; made.secret.starts_with(byte_order_mark))
      made.secret.erase(0, byte_order_mark.size());
  }
  if (made.key.empty() || made.secret.empty())
    return base::failure{error{error_kind::refused, "bad_request",
                               "set CAF_KEY, and CAF_SECRET_FILE or CAF_SECRET; `cafctl key create` makes a key"}};
  auto addresses = variable("CAF_GATEWAY", "127.0.0.1");
  std::ranges::replace(addresses, ',', ' ');
  std::istringstream words{addresses};
  for (std::string each; words >> each;)
    made.nodes.push_back(each);
  return made;
}

} // namespace cafnode::strategy
