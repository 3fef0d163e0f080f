#pragma once

#include "actors/venues/event.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace cafnode::venues {

/// An HTTP request that a machine needs beside its sockets: a query, a listen key. It goes over a kept connection, and
/// is written once at most.
struct http_request {
  request_id request = 0; // comes back with the answer; of the machine's choice, and of none that is under way
  std::string host = {};  // empty: as configured
  std::uint16_t port = 0; // 0: as configured
  std::string method = "GET";
  std::string target = "/";                                      // path and query
  std::vector<std::pair<std::string, std::string>> headers = {}; // beside Host and Content-Length; never logged
  std::string body = {};
  std::chrono::milliseconds deadline{5000}; // from the dial to the last byte of the answer
  std::int64_t weight = 1;                  // against `address_rules::http_requests`
  bool is_urgent = false;                   // it cancels orders or keeps them, and may use the reserve of that limit
  request_id order_request = 0;   // that it carries; a halt or the end of a lease stops it as it would stop a frame
  bool is_optional = false;       // a lighter one can do instead, so it leaves only while the address has ample weight
  std::int64_t timers_weight = 0; // of a renewal: what all cancel timers of its key weigh in one `http_window`
};

/// Of one connection, at a time.
inline constexpr std::size_t http_requests_max = 8;

/// What came of it.
struct http_answer {
  request_id request = 0;
  int status = 0;                           // 0: there is no answer, `fault` says why
  std::string body = {};                    // never trusted
  std::chrono::milliseconds retry_after{0}; // the exchange asked not to be asked again before; or 0
  std::string fault = {};                   // for a person
  bool sent = true;                         // the exchange may have got the request
  std::vector<std::pair<std::string, std::string>> headers = {}; // names in lower case; never trusted
};

} // namespace cafnode::venues
