#include "actors/pool/state/restored_queue.hpp"

#include "actors/pool/state/queue_reader.hpp"
#include "actors/risk/rule_codec.hpp"
#include "runtime/consensus/log/queue_key.hpp"

#include <algorithm>

namespace cafnode::pool {

void append_halt(std::vector<consensus::shared_value>& values, consensus::log_index revision,
                 const risk::command::halt& halt) {
  std::uint64_t last = 0;
  for (const auto& value : values)
    last = std::max(last, consensus::number_in(pool_queue, value->key));
  batch entry;
  entry.commands.emplace_back(command::rule{0, risk::written(halt)});
  values.push_back(std::make_shared<const consensus::value>(
      consensus::value{consensus::key_in(pool_queue, last + 1), written(entry), revision}));
}

} // namespace cafnode::pool
