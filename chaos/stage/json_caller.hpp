#pragma once

#include "runtime/base/result.hpp"
#include "runtime/base/secret.hpp"

#include <boost/json/value.hpp>

#include <chrono>
#include <memory>
#include <string>
#include <string_view>

namespace cafnode::net {
class tls_context;
} // namespace cafnode::net

namespace cafnode::chaos {

/// Why a call came to nothing.
struct call_failure {
  int status = 0;           // of HTTP; 0: there was no answer
  std::string text;         // a sentence
  bool may_be_done = false; // the request was sent, and nobody answered
};

/// A control API, and what lets the runner in.
struct api_address {
  std::string where;                             // a unix socket's path, or HOST:PORT
  std::shared_ptr<const net::tls_context> tls{}; // null: plain
  base::secret token{};
  bool trusted_only = false; // see net::http_call
  std::string relay{};       // the node that is to answer in its place
};

/// JSON over HTTP to one address: a unix socket's path, or HOST:PORT. Waits for each answer. Any thread.
class json_caller {
public:
  explicit json_caller(std::string address, std::chrono::milliseconds timeout = std::chrono::seconds{5});
  explicit json_caller(api_address address, std::chrono::milliseconds timeout = std::chrono::seconds{5});

  [[nodiscard]] base::result<boost::json::value, call_failure> call(std::string method, std::string target,
                                                                    std::string body = {}) const;

  /// The answer as it is, where it is no JSON.
  [[nodiscard]] base::result<std::string, call_failure> text(std::string method, std::string target,
                                                             std::string body = {}) const;

  [[nodiscard]] const api_address& address() const noexcept { return address_; }

private:
  api_address address_;
  std::chrono::milliseconds timeout_;
};

/// Values of an answer, with a fallback where they are missing or of another type.
[[nodiscard]] std::string text_in(const boost::json::value& from, std::string_view name);
[[nodiscard]] std::int64_t number_in(const boost::json::value& from, std::string_view name);
[[nodiscard]] const boost::json::array& list_in(const boost::json::value& from, std::string_view name);

} // namespace cafnode::chaos
