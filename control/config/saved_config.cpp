#include "control/config/saved_config.hpp"

#include "runtime/base/record_codec.hpp"

namespace cafnode::control {

namespace {

constexpr std::uint32_t saved_config_format = 1;

} // namespace

std::string saved_config(const config_store& store) {
  const auto running = store.running();
  const auto seen = store.file_hash();
  if (!running || !running.value() || !seen)
    return {};
  const auto version = store.get(running.value().value_or(version_entry{}).number);
  if (!version)
    return {};
  std::string saved;
  base::record_writer{saved}(saved_config_format, seen.value().value_or(""), version.value().entry.hash,
                             version.value().text);
  return saved;
}

store_result<stored> restore_config(config_store& store, std::string_view saved, std::int64_t now_ms) {
  config_proposal proposal{.time_ms = now_ms, .who = "cafctl", .why = "restored from a backup", .hash = {}, .text = {}};
  std::uint32_t format = 0;
  std::string file_hash;
  base::record_reader reader{saved};
  reader(format, file_hash, proposal.hash, proposal.text);
  if (format != saved_config_format || !reader.at_end())
    return base::failure{store_fault{store_errc::newer, "the backup's configuration is of a newer format",
                                     "use the cafctl of the release that saved it, or a newer one"}};
  const auto number = store.propose(proposal);
  if (!number)
    return base::failure{number.fault()};
  auto committed = store.commit(number.value());
  return committed && !file_hash.empty() ? store.remember_file(file_hash) : committed;
}

} // namespace cafnode::control
