#include "bench/bare_disk.hpp"

#include <fcntl.h>
#include <stdexcept>
#include <unistd.h>

namespace cafnode::bench {

bare_disk::bare_disk(const std::string& folder)
    : file_{::open((folder + "/bare").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600)}, record_(300, 'r') {
  const std::string zeros(std::size_t{16} << 20U, '\0');
  if (::write(file_, zeros.data(), zeros.size()) != static_cast<ssize_t>(zeros.size()) || ::fsync(file_) != 0)
    throw std::runtime_error{"the folder of the benchmark takes no files"};
}

bare_disk::~bare_disk() {
  ::close(file_);
}

void bare_disk::sync(std::string_view record) {
  at_ = (at_ + static_cast<off_t>(record.size())) % (off_t{15} << 20U);
  if (::pwrite(file_, record.data(), record.size(), at_) < 0 || ::fdatasync(file_) != 0)
    throw std::runtime_error{"the disk of the benchmark failed"};
}

} // namespace cafnode::bench
