#include "apps/node/backup_service.hpp"

#include "control/api_fault.hpp"
#include "control/generated/backup.hpp"
#include "control/generated/queries.hpp"
#include "control/history/history_routes.hpp"
#include "control/request_reader.hpp"
#include "history/backup_pages.hpp"
#include "history/service.hpp"
#include "runtime/consensus/log/bytes.hpp"
#include "runtime/observe/log.hpp"

#include <fmt/format.h>

#include <condition_variable>
#include <thread>

namespace cafnode::node {

namespace {

const observe::channel backup_log{"backup"};

constexpr std::size_t part_bytes = std::size_t{256} << 10U; // the control thread encodes a part in one go
constexpr std::chrono::minutes kept_for{1};

/// Encodes a backup as it is read.
class backup_download {
public:
  explicit backup_download(backup_content content) : content_{std::move(content)}, writer_{content_.header} {
    if (!content_.header.has_history)
      history_.give_up();
  }

  [[nodiscard]] std::uint64_t offset() const noexcept { return offset_; }

  /// What the next part needs of the history; none: nothing.
  [[nodiscard]] std::optional<history::query> history_query() const { return history_.next_query(); }

  /// The history comes first, a page for each part, since it may not fit into memory. A history that cannot be read
  /// must not cost the desk the backup of its orders.
  void add_history(history::page_result page) {
    if (page)
      return writer_.add(store::backup_frame::history_rows, history::encode(history_.take(std::move(page).value())));
    backup_log.warn("the backup lacks a part of the history", {observe::kv("err", page.fault())});
    history_.give_up();
  }

  /// Empty: all was given.
  [[nodiscard]] std::string next_part() {
    const auto& values = content_.log_values;
    const auto& items = content_.orders_items;
    for (; !history_query() && writer_.size() < part_bytes && next_ <= values.size() + items.size(); ++next_)
      if (next_ < values.size())
        writer_.add(store::backup_frame::log_value, consensus::bytes_of(*values[next_]));
      else if (next_ - values.size() < items.size())
        writer_.add(store::backup_frame::orders_item, items[next_ - values.size()]);
      else
        writer_.finish();
    offset_ += writer_.size();
    return writer_.take();
  }

private:
  backup_content content_;
  store::backup_writer writer_;
  history::backup_pages history_;
  std::size_t next_ = 0;
  std::uint64_t offset_ = 0;
};

class backup_service : public std::enable_shared_from_this<backup_service> {
public:
  explicit backup_service(backup_source source) : source_{std::move(source)} {}

  void handle(const net::http_request& request, std::shared_ptr<net::http_reply> reply) {
    if (request.path.ends_with("/read"))
      read(request, std::move(reply));
    else
      begin(control::has_flag(request, control::api::post_backup::history), std::move(reply));
  }

private:
  void begin(bool with_history, std::shared_ptr<net::http_reply> reply) {
    const std::lock_guard guard{mutex_};
    if (waiting_)
      return reply->send(control::to_response({409, "busy", "another backup is being taken", "try again in a moment"}));
    waiting_ = std::move(reply);
    with_history_ = with_history && source_.history;
    if (!worker_.joinable())
      worker_ = std::jthread{[this](const std::stop_token& stop) { work(stop); }};
    changed_.notify_one();
  }

  void read(const net::http_request& request, std::shared_ptr<net::http_reply> reply) {
    const std::lock_guard guard{mutex_};
    if (const auto refusal = why_not_read(request))
      return reply->send(control::to_response(*refusal));
    const auto wanted = download_->history_query();
    if (!wanted)
      return send_part(*reply);
    const auto go_on = [weak = weak_from_this(), request, reply](history::page_result page) {
      if (const auto self = weak.lock())
        self->on_history_page(request, *reply, std::move(page));
    };
    if (!source_.history->read(*wanted, go_on))
      reply->send(control::to_response(control::history_busy()));
  }

  /// On the history's thread. Another request may have taken this part meanwhile.
  void on_history_page(const net::http_request& request, net::http_reply& reply, history::page_result page) {
    const std::lock_guard guard{mutex_};
    if (const auto refusal = why_not_read(request))
      return reply.send(control::to_response(*refusal));
    download_->add_history(std::move(page));
    send_part(reply);
  }

  [[nodiscard]] std::optional<control::api_fault> why_not_read(const net::http_request& request) const {
    if (!download_ || is_read_ || request.query_value("id") != std::to_string(id_))
      return control::api_fault{
          409, "backup_gone",
          "the node no longer holds this backup: another one was begun, or it was not read for a minute", "save again"};
    if (request.query_value("offset") != std::to_string(download_->offset()))
      return control::bad_request(fmt::format("the next part is at offset {}", download_->offset()));
    return std::nullopt;
  }

  void send_part(net::http_reply& reply) {
    auto part = download_->next_part();
    is_read_ = part.empty();
    if (is_read_)
      changed_.notify_one();
    reply.send({200, "application/octet-stream", std::move(part)});
  }

  /// Also frees a backup, which takes too long for the control thread.
  void work(const std::stop_token& stop) {
    pthread_setname_np(pthread_self(), "backup");
    std::unique_lock guard{mutex_};
    while (!stop.stop_requested()) {
      const auto offset = download_ ? download_->offset() : 0;
      const bool is_due = changed_.wait_for(guard, stop, kept_for, [this] { return waiting_ || is_read_; });
      if (!is_due && download_ && download_->offset() != offset)
        continue;
      auto old = std::move(download_);
      is_read_ = false;
      const bool is_wanted = waiting_ != nullptr;
      guard.unlock();
      old.reset();
      if (is_wanted)
        take();
      guard.lock();
    }
  }

  void take() {
    auto taken = take_backup(source_);
    const std::lock_guard guard{mutex_};
    const auto reply = std::move(waiting_);
    if (!taken)
      return reply->send(control::to_response({409, "no_backup", "no backup can be taken: " + taken.fault(), {}}));
    backup_log.info("a backup was taken", {observe::kv("log_values", taken.value().log_values.size())});
    taken.value().header.has_history = with_history_;
    download_ = std::make_unique<backup_download>(std::move(taken).value());
    const auto trouble = with_history_ ? source_.history->summarized()->trouble : std::string{};
    reply->send(
        {200, "application/json",
         to_json(control::api::backup_taken{.id = ++id_, .history_trouble = control::api::unless_empty(trouble)})});
  }

  const backup_source source_;
  std::mutex mutex_; // of all below
  std::condition_variable_any changed_;
  std::shared_ptr<net::http_reply> waiting_; // for the backup that is being taken
  std::unique_ptr<backup_download> download_;
  bool with_history_ = false; // of `waiting_`
  bool is_read_ = false;      // to its end
  std::uint64_t id_ = 0;
  std::jthread worker_; // last: it uses all of the above
};

} // namespace

net::http_handler make_backup_service(backup_source source) {
  return [service = std::make_shared<backup_service>(std::move(source))](const net::http_request& request, auto reply) {
    service->handle(request, std::move(reply));
  };
}

} // namespace cafnode::node
