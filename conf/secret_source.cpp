#include "conf/secret_source.hpp"

#include "runtime/base/spelling.hpp"
#include "runtime/base/volumes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace cafnode::conf {

namespace {

constexpr std::size_t token_min = 16;
constexpr std::size_t token_max = 256;
constexpr std::size_t secret_bytes_max = std::size_t{64} << 10U;
using outcome = base::result<base::secret, std::string>;

enum class secret_form { line, line_or_key };

outcome checked(std::string text, const std::string& where, secret_form form) {
  const base::secret raw{std::move(text)}; // so that it is wiped
  if (raw.reveal().starts_with("\xff\xfe") || raw.reveal().starts_with("\xfe\xff"))
    return base::failure{fmt::format("{} is UTF-16: save it as UTF-8 text", where)};
  base::secret found{std::string{base::trim_blanks(base::skip_byte_order_mark(raw.reveal()))}};
  if (found.empty())
    return base::failure{fmt::format("{} is empty: put the secret there", where)};
  const auto first_line = found.reveal().substr(0, found.reveal().find_first_of("\r\n"));
  if (form == secret_form::line_or_key && first_line.starts_with("-----BEGIN "))
    return first_line == "-----BEGIN PRIVATE KEY-----"
               ? outcome{std::move(found)}
               : outcome{
                     base::failure{fmt::format("{} is PEM, but no private key without a password: it must begin with "
                                               "'BEGIN PRIVATE KEY', as 'openssl genpkey -algorithm ed25519' writes it",
                                               where)}};
  if (found.reveal().find('\0') != std::string_view::npos || found.reveal().find('\n') != std::string_view::npos)
    return base::failure{fmt::format("{} is not one line of text: put the secret there and nothing else", where)};
  return found;
}

/// A variable as it may be told: the secret itself may have been pasted where its name belongs. Names of variables keep
/// to one case; random text does not.
std::string variable_or_secret(const std::string& name) {
  const auto has = [&name](char first, char last) {
    return std::any_of(name.begin(), name.end(), [first, last](char c) { return c >= first && c <= last; });
  };
  return name.size() < token_min || !(has('a', 'z') && has('A', 'Z'))
             ? "variable " + name
             : "the variable that is named (not shown: it may be the secret itself; write its name in one case)";
}

outcome from_environment(const std::string& name, secret_form form) {
  const auto* text = std::getenv(name.c_str());
  if (text == nullptr)
    return base::failure{fmt::format("{} is not set: export it before the node starts", variable_or_secret(name))};
  return checked(text, variable_or_secret(name), form);
}

/// Who beside its owner may have what rights on a file.
enum class secrecy { group_may_read, owner_only };

/// Empty when the file may hold a secret; else what is wrong and how to mend it.
std::string refusal(const std::string& path, const struct stat& about, secrecy wanted) {
  if (!S_ISREG(about.st_mode))
    return fmt::format("{} is not a plain file", path);
  if (wanted == secrecy::owner_only && about.st_uid != ::geteuid() && about.st_uid != 0)
    return fmt::format("{} belongs to user {}: it must be this user's or root's", path, about.st_uid);
  // 0440 is how systemd and Kubernetes hand out secrets, and root's file is read through its group; a file of this
  // user gets 0640 by accident, from a umask.
  const bool is_handed_out = (about.st_mode & S_IWUSR) == 0 || about.st_uid != ::geteuid();
  const mode_t never = wanted == secrecy::owner_only && !is_handed_out ? S_IRWXG | S_IRWXO : S_IWGRP | S_IRWXO;
  if ((base::mode_without_volume_group(path, about) & never) != 0) {
    const auto chown = about.st_uid == ::geteuid() ? "" : fmt::format("'chown {} {}' and ", ::geteuid(), path);
    return fmt::format("{} has mode {:04o}, which gives others access to the secret: run {}'chmod 0600 {}'", path,
                       about.st_mode & 07777U, chown, path);
  }
  return {};
}

/// Reads at most one byte more than a secret may have.
outcome read_secret(int file, const std::string& path, secret_form form) {
  std::string text;
  text.reserve(secret_bytes_max + 1); // no reallocation, so that no copy is left behind unwiped
  std::array<char, 4096> chunk{};
  ssize_t got = 0;
  while (text.size() <= secret_bytes_max && (got = ::read(file, chunk.data(), chunk.size())) > 0)
    text.append(chunk.data(), std::min(static_cast<std::size_t>(got), secret_bytes_max + 1 - text.size()));
  const int error = errno;
  ::explicit_bzero(chunk.data(), chunk.size());
  if (got < 0)
    return base::failure{fmt::format("{} cannot be read: {}", path, std::strerror(error))};
  if (text.size() > secret_bytes_max)
    return base::failure{fmt::format("{} is larger than {} bytes: is this the right file?", path, secret_bytes_max)};
  return checked(std::move(text), path, form);
}

/// A path as it may be told: the secret itself may have been pasted where its file belongs.
std::string path_or_secret(const std::string& path) {
  const bool is_path = path.find('/') != std::string::npos || path.size() < token_min;
  return is_path ? path : "the file that is named (not shown: it may be the secret itself; write ./ before a path)";
}

outcome from_file(const std::string& path, secrecy wanted, secret_form form) {
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY);
  if (file < 0)
    return base::failure{fmt::format("{} cannot be opened: {}", path_or_secret(path), std::strerror(errno))};

  struct stat about {};

  auto why = ::fstat(file, &about) == 0 ? refusal(path, about, wanted) : fmt::format("{} cannot be examined", path);
  auto found = why.empty() ? read_secret(file, path, form) : outcome{base::failure{std::move(why)}};
  ::close(file);
  return found;
}

outcome resolve_as(const secret_reference& reference, secret_form form) {
  switch (reference.from) {
  case secret_origin::env:
    return from_environment(reference.name, form);
  case secret_origin::file:
    return from_file(reference.name, secrecy::group_may_read, form);
  case secret_origin::none:
    break;
  }
  return base::failure{
      std::string{"no secret is configured: write {from: env, name: VARIABLE} or {from: file, path: FILE}"}};
}

} // namespace

outcome resolve_secret(const secret_reference& reference) {
  return resolve_as(reference, secret_form::line);
}

outcome resolve_client_secret(const auth_config& auth) {
  return resolve_as(auth.client_secret,
                    auth.method == auth_method::client_signature ? secret_form::line_or_key : secret_form::line);
}

std::string why_not_private(const std::string& path) {
  struct stat about {};

  return ::stat(path.c_str(), &about) == 0 ? refusal(path, about, secrecy::group_may_read)
                                           : fmt::format("{} cannot be examined", path);
}

outcome read_token(const std::string& path) {
  auto found = from_file(path, secrecy::owner_only, secret_form::line);
  if (!found)
    return found;
  const auto text = found.value().reveal();
  const auto plain = [](char letter) { return letter > ' ' && letter <= '~'; };
  if (text.size() < token_min || text.size() > token_max || !std::all_of(text.begin(), text.end(), plain))
    return base::failure{fmt::format("{} holds no token: {} to {} printable characters without a space; make one with "
                                     "'openssl rand -hex 32'",
                                     path, token_min, token_max)};
  return found;
}

base::result<std::string, std::string> resolve_text(const text_source& from) {
  if (!from.literal.empty())
    return from.literal;
  const auto found = resolve_secret(from.reference);
  if (!found)
    return base::failure{found.fault()};
  return std::string{found.value().reveal()};
}

} // namespace cafnode::conf
