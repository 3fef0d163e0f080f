#include "chaos/world/virtual_log.hpp"

#include "chaos/etcd/virtual_etcd.hpp"
#include "chaos/world/virtual_folder.hpp"
#include "chaos/world/virtual_journal.hpp"
#include "runtime/cluster/master/etcd_log.hpp"
#include "runtime/cluster/master/log_desk.hpp"

namespace cafnode::chaos {

std::unique_ptr<cluster::cluster_log> open_virtual_log(cluster::log_inputs inputs, cluster_place& where,
                                                       sim::agenda& io, std::uint64_t segment_bytes) {
  if (where.etcd != nullptr) {
    cluster::etcd_inputs etcd{where.etcd->client_for(inputs.who.node, io), "/chaos/"};
    return std::make_unique<cluster::etcd_log>(std::move(inputs), std::move(etcd));
  }
  store::journal_options options{{segment_bytes, inputs.who.seed}, segment_bytes};
  options.ends_at_fault = true;
  auto journal = virtual_journal::open(
      where.log_disk, io, options, inputs.kept, [] { return std::make_unique<consensus::kept_state>(); },
      [](std::string_view) {});
  if (!journal)
    return nullptr;
  inputs.journal = std::move(journal).value();
  return std::make_unique<cluster::log_desk>(std::move(inputs));
}

void write_virtual_log(virtual_disk& disk, const store::digest& content) {
  constexpr std::uint64_t segment_bytes = 65'536;
  {
    // A snapshot stands for records, so there has to be one.
    consensus::kept_state empty;
    const auto journal = store::log_journal::open(std::make_unique<virtual_folder>(disk), {{segment_bytes, 1}}, empty,
                                                  [] { return std::make_unique<consensus::kept_state>(); },
                                                  {[] {}, [](std::string_view) {}})
                             .value();
    journal->append("-");
    journal->write_out();
    journal->finish();
  }
  virtual_folder folder{disk};
  const auto written = store::write_snapshot(folder, 1, 1, content);
  CAFNODE_INVARIANT(written, "an empty virtual disk takes a snapshot");
}

} // namespace cafnode::chaos
