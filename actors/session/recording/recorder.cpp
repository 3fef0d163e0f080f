#include "actors/session/recording/recorder.hpp"

#include "actors/session/recording/recording_file.hpp"
#include "runtime/base/json_text.hpp"

#include <utility>

namespace cafnode::session::recording {

namespace {

std::string args_of(const std::vector<std::string>& words, redactor& secrets) {
  std::string text = R"("args":[)";
  for (const auto& word : words)
    base::append_json_string(text.append(&word == words.data() ? "" : ","), secrets.redact(word));
  return text += "]}";
}

} // namespace

recorder::recorder(std::shared_ptr<recording_file> file, std::string_view venue, std::string_view connection,
                   const venues::machine_config& config)
    : file_{std::move(file)},
      redactor_{
          {std::string{config.client_secret.reveal()}, std::string{config.passphrase.reveal()}, config.client_id}} {
  word_writer all;
  all(config);
  description_ = R"(,"venue":)" + base::json_string(venue) + R"(,"connection":)" + base::json_string(connection) + ',' +
                 args_of(all.words, redactor_);
}

/// Headers carry the key and the signature, and are left out.
void recorder::add_request(const venues::http_request& request) {
  add("http_request", {}, request.request, request.method, request.target, request.body);
}

void recorder::add_answer(const venues::http_answer& answer, base::moment at) {
  std::vector<std::string> limits;
  for (const auto& [name, value] : answer.headers)
    if (name.starts_with("x-bapi-limit") || name.starts_with("x-mbx-used") || name.starts_with("x-mbx-order"))
      limits.insert(limits.end(), {name, value});
  add("http_answer", at, answer.request, answer.status, answer.body, answer.retry_after, answer.sent, limits);
}

void recorder::add_decision(bool is_allowed) {
  ++decisions_;
  if (!is_allowed)
    add("denied", {}, decisions_);
}

void recorder::write(std::string_view kind, std::optional<base::moment> at, const std::vector<std::string>& words) {
  if (file_->has_ended())
    return;
  if (at && session_.empty()) {
    static std::atomic<unsigned> sessions{0};
    began_ = at->steady;
    session_ = R"("session":")" +
               std::to_string(at->wall.time_since_epoch() / std::chrono::microseconds{1} % 1'000'000'000) + '-' +
               std::to_string(++sessions) + '"';
    file_->add(std::string{session_start} + std::to_string(recording_format) + ',' + session_ + R"(,"unix_ms":)" +
               std::to_string(base::to_unix_ms(at->wall)) + description_);
  }
  latest_ = at ? at->steady : latest_;
  file_->add('{' + session_ + R"(,"ns":)" + std::to_string((latest_ - began_) / std::chrono::nanoseconds{1}) +
             R"(,"kind":)" + base::json_string(kind) + ',' + args_of(words, redactor_));
}

void recorder_source::prepare(const std::string& path, std::string_view venue, std::string_view connection,
                              const venues::machine_config& config) {
  next_.reset();
  if (path.empty())
    return file_.reset();
  auto opened = recording_file::open(path);
  fault_ = opened ? std::string{} : opened.fault();
  file_ = opened ? opened.value() : nullptr;
  if (file_)
    next_ = std::make_unique<recorder>(file_, venue, connection, config);
}

std::string recorder_source::take_fault() {
  return std::exchange(told_, fault_) == fault_ ? std::string{} : fault_;
}

} // namespace cafnode::session::recording
