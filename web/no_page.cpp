#include "web/embedded_page.hpp"

namespace cafnode::web {

std::span<const control::page_file> embedded_page() {
  return {};
}

} // namespace cafnode::web
