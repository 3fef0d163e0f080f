#include "runtime/consensus/etcd/log_import.hpp"

namespace cafnode::consensus::etcd {

namespace {

constexpr std::size_t import_bytes_wanted = 524'288; // a third of what etcd takes in one request
constexpr unsigned import_attempts_max = 20;
constexpr std::chrono::milliseconds import_retry_after{250};

} // namespace

/// Whatever the claim's answer is, the read shows whether it was committed.
log_import::log_import(context& shared, claim own, std::vector<condition> conditions, chooser choose)
    : shared_{shared}, own_{std::move(own)}, choose_{std::move(choose)}, calls_{shared}, reader_{shared} {
  calls_.transact({std::move(conditions), {{operation::kind::put, shared.keys.master, {}, encoded(own_)}}}, lease_max,
                  [this](const outcome&) {
                    reader_.read([this](const prefix_content& found) { return found.master.value == encoded(own_); },
                                 [this](const auto& found) { on_read(found); });
                  });
}

void log_import::on_read(const base::result<prefix_content, failure>& found) {
  if (!found || !found.value().is_complete) {
    result_ = {fate::unavailable, found ? "etcd has not taken this node's claim: try again" : found.fault().text};
    return;
  }
  auto chosen = choose_(found.value());
  if (!chosen) {
    result_ = {fate::refused, chosen.fault()};
    return;
  }
  auto& [top, values] = chosen.value();
  top.format = latest_format;
  top.cluster = own_.cluster;
  top.at.term = own_.epoch - 1; // so its master still waits out the lease before
  top.checksum = checksum_of(values);
  top.steps.clear();
  head_bytes_ = encoded(top);
  keys_left_ = found.value().differences_to(values);
  values_ = value_table{values, top.at.index};
  next_.conditions = {unchanged(found.value().master), {shared_.keys.head, {}, found.value().head_key.revision}};
  next_.on_failure = {{operation::kind::get, shared_.keys.head}};
  prepare_next();
}

void log_import::prepare_next() {
  auto& operations = next_.on_success;
  operations.clear();
  is_last_ = keys_left_.empty();
  if (is_last_)
    operations.push_back({operation::kind::put, shared_.keys.head, {}, head_bytes_});
  for (std::size_t bytes = 0;
       !keys_left_.empty() && bytes < import_bytes_wanted && operations.size() < transaction::operations_max;
       keys_left_.pop_back())
    bytes +=
        operations.emplace_back(storing(shared_.keys, keys_left_.back(), values_.find(keys_left_.back()))).value.size();
  attempts_ = 0;
  send_due_ = {};
}

time_point log_import::turn() {
  if (shared_.now() >= send_due_) {
    send_due_ = time_point::max();
    calls_.transact(next_, bulk_timeout, [this](const outcome& answer) { on_written(answer); });
  }
  return send_due_;
}

void log_import::on_written(const outcome& answer) {
  if (!answer && ++attempts_ < import_attempts_max) {
    send_due_ = shared_.now() + import_retry_after;
  } else if (!answer) {
    result_ = {fate::unknown, answer.fault().text};
  } else if (const auto* stored = answer.value().find(shared_.keys.head);
             !answer.value().has_succeeded && (stored == nullptr || stored->value != head_bytes_)) {
    result_ = {fate::unknown, "another node has claimed the log meanwhile: try again"};
  } else if (is_last_) {
    result_ = {fate::done, {}, own_.epoch};
  } else {
    prepare_next();
  }
}

} // namespace cafnode::consensus::etcd
