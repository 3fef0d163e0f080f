#include "control/rollout/document_file.hpp"

#include "migrate/stored_config.hpp"
#include "runtime/base/descriptor.hpp"

#include <cerrno>
#include <cstdio>
#include <fcntl.h>
#include <system_error>
#include <unistd.h>

namespace cafnode::control::rollout {

namespace {

std::string document_path(const std::string& state_folder) {
  return state_folder + "/cluster-config";
}

} // namespace

applied_document load_document(const std::string& state_folder, std::string& note) {
  const auto path = document_path(state_folder);
  if (::access(path.c_str(), F_OK) != 0)
    return {};
  const auto bytes = conf::read_text_file(path);
  auto read = bytes ? decode<applied_document>(bytes.value()) : std::nullopt;
  if (read)
    read->text = migrate::converted_config(std::move(read->text));
  else
    note = path + " cannot be read: the node takes the cluster's configuration from the log";
  return std::move(read).value_or(applied_document{});
}

std::string save_document(const std::string& state_folder, const applied_document& document) {
  const auto path = document_path(state_folder);
  const auto draft = path + ".new";
  const auto bytes = encode(document);
  const base::descriptor file{::open(draft.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600)};
  if (file.get() >= 0)
    errno = ENOSPC; // of a short write
  if (file.get() >= 0 && ::write(file.get(), bytes.data(), bytes.size()) == std::ssize(bytes) &&
      ::fsync(file.get()) == 0 && std::rename(draft.c_str(), path.c_str()) == 0)
    return {};
  const std::error_code why{errno, std::generic_category()};
  return path + " cannot be written: " + why.message();
}

} // namespace cafnode::control::rollout
