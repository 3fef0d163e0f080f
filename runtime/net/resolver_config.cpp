#include "runtime/net/resolver_config.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdlib>
#include <cstring>
#include <optional>
#include <sstream>
#include <strings.h>
#include <unistd.h>

namespace cafnode::net {

namespace {

constexpr std::size_t search_domains_max = 32;

std::vector<std::string> words_of_line(const std::string& line) {
  std::istringstream text{line.substr(0, line.find('#'))};
  std::vector<std::string> words;
  for (std::string word; text >> word && !word.starts_with(';');)
    words.push_back(word);
  return words;
}

std::optional<int> option_value(std::string_view word, std::string_view name, int least, int most) {
  int value = 0;
  if (!word.starts_with(name) ||
      std::from_chars(word.data() + name.size(), word.data() + word.size(), value).ec != std::errc{})
    return std::nullopt;
  return std::clamp(value, least, most);
}

void apply_resolver_options(resolver_config& config, const std::vector<std::string>& words) {
  for (const auto& word : words) {
    config.ndots = option_value(word, "ndots:", 0, 15).value_or(config.ndots);
    config.attempts = option_value(word, "attempts:", 1, 5).value_or(config.attempts);
    if (const auto seconds = option_value(word, "timeout:", 1, 30))
      config.timeout = std::chrono::seconds{*seconds};
  }
}

std::optional<boost::asio::ip::address> address_literal(const std::string& text) {
  boost::system::error_code error;
  const auto address = boost::asio::ip::make_address(text, error);
  return error ? std::nullopt : std::optional{address};
}

} // namespace

resolver_environment resolver_environment::of_this_process() {
  const auto variable = [](const char* name) {
    const char* text = std::getenv(name);
    return std::string{text == nullptr ? "" : text};
  };
  std::array<char, 256> name{};
  ::gethostname(name.data(), name.size() - 1);
  return {variable("LOCALDOMAIN"), variable("RES_OPTIONS"), name.data()};
}

resolver_config read_resolver_config(std::istream& file, const resolver_environment& environment) {
  resolver_config config;
  for (std::string line; std::getline(file, line);) {
    const auto words = words_of_line(line);
    if (words.size() < 2)
      continue;
    if (words[0] == "search" || words[0] == "domain")
      config.search.assign(words.begin() + 1, words[0] == "search" ? words.end() : words.begin() + 2);
    else if (words[0] == "options")
      apply_resolver_options(config, words);
    else if (const auto server = words[0] == "nameserver" ? address_literal(words[1]) : std::nullopt)
      config.servers.push_back(server->is_v4() ? words[1] + ":53" : "[" + words[1] + "]:53");
  }
  apply_resolver_options(config, words_of_line(environment.options));
  if (!environment.local_domain.empty())
    config.search = words_of_line(environment.local_domain);
  if (const auto dot = environment.host_name.find('.'); config.search.empty() && dot != std::string::npos)
    config.search.push_back(environment.host_name.substr(dot + 1));
  config.search.resize(std::min(config.search.size(), search_domains_max));
  return config;
}

std::vector<std::string> search_names(const resolver_config& config, const std::string& host) {
  if (host.ends_with('.'))
    return {host};
  std::vector<std::string> names;
  const auto add = [&](std::string_view domain) {
    domain.remove_prefix(domain.starts_with('.') ? 1 : 0);
    auto name = (host + ".").append(domain);
    name += name.ends_with('.') ? "" : ".";
    if (std::ranges::find(names, name) == names.end())
      names.push_back(std::move(name));
  };
  if (std::ranges::count(host, '.') >= config.ndots)
    add({});
  for (const auto& domain : config.search)
    add(domain);
  add({});
  return names;
}

std::vector<boost::asio::ip::address> addresses_in_hosts(std::istream& file, std::string_view host) {
  const std::string wanted{host};
  const auto is_wanted = [&wanted](const std::string& name) { return ::strcasecmp(name.c_str(), wanted.c_str()) == 0; };
  std::vector<boost::asio::ip::address> found;
  for (std::string line; std::getline(file, line);) {
    if (::strcasestr(line.c_str(), wanted.c_str()) == nullptr) // the file may be long
      continue;
    const auto words = words_of_line(line);
    if (words.empty() || std::none_of(words.begin() + 1, words.end(), is_wanted))
      continue;
    if (const auto address = address_literal(words[0]); address && std::ranges::find(found, *address) == found.end())
      found.push_back(*address);
  }
  std::stable_partition(found.begin(), found.end(), [](const auto& each) { return each.is_v6(); });
  return found;
}

} // namespace cafnode::net
