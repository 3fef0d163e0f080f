#include "sim/audit_buffer.hpp"

#include <doctest/doctest.h>

using cafnode::sim::audit_buffer;

TEST_CASE("a reader of the audit log gets each line once, page by page") {
  audit_buffer log{nullptr};
  std::string written, read;
  for (int number = 0; written.size() < 2 * audit_buffer::page_bytes; ++number) {
    const auto line = std::string(1000, 'x') + std::to_string(number) + "\n";
    log.append(line);
    written += line;
  }
  while (read.size() < log.end()) {
    const auto page = log.read(read.size());
    REQUIRE(page.first == read.size());
    REQUIRE(page.text.ends_with('\n'));
    read += page.text;
  }
  CHECK(read == written);
  CHECK(log.read(log.end()).text.empty());
}

TEST_CASE("a full audit buffer drops its oldest page, and a reader can tell") {
  audit_buffer log{nullptr, 2};
  for (const char letter : {'a', 'b', 'c'})
    log.append(std::string(audit_buffer::page_bytes, letter));
  CHECK(log.read(0).first == audit_buffer::page_bytes);
  CHECK(log.read(0).text.front() == 'b');
}
