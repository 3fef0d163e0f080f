#include "control/dashboard/dashboard_routes.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/net/ws_request.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::control {

namespace {

constexpr const char* content_security_policy =
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; "
    "frame-ancestors 'none'; form-action 'none'; require-trusted-types-for 'script'";

constexpr const char* built_without_page =
    "This caf-node was built without its dashboard page.\n"
    "Install Node.js 18 or later with npm, and build again with -DCAFNODE_PAGE=ON.\n"
    "The same data is at /api/v1/dashboard.\n";

bool accepts_gzip(const net::http_request& request) {
  return std::ranges::any_of(net::header_entries(request.header("accept-encoding")), [](std::string_view entry) {
    const auto coding = entry.substr(0, entry.find(';'));
    const bool has_weight_zero =
        coding != entry && entry.find_first_of("123456789", coding.size()) == std::string_view::npos;
    return base::equal_ignoring_case(base::trim_blanks(coding), "gzip") && !has_weight_zero;
  });
}

net::http_response page_response(const page_file& file, const net::http_request& request) {
  const bool is_gzipped = accepts_gzip(request);
  net::http_response response{200, std::string{file.content_type},
                              std::string{is_gzipped ? file.gzipped : file.content}};
  response.headers = {{"Content-Security-Policy", content_security_policy},
                      {"Referrer-Policy", "no-referrer"},
                      {"Cross-Origin-Resource-Policy", "same-origin"},
                      {"Vary", "Accept-Encoding"}};
  if (is_gzipped)
    response.headers.emplace_back("Content-Encoding", "gzip");
  return response;
}

} // namespace

bool serve_page(const api_call& call) {
  const auto& request = call.request;
  if (request.method != "GET" && request.method != "HEAD")
    return false;
  const auto files = call.dashboard->service->inputs().page;
  if (const auto file = std::ranges::find(files, request.path, &page_file::path); file != files.end())
    call.reply->send(page_response(*file, request));
  else if (request.path == "/")
    call.reply->send({404, "text/plain; charset=utf-8", built_without_page});
  else
    return false;
  return true;
}

} // namespace cafnode::control
