#pragma once

#include <string>
#include <sys/stat.h>

/// Modes that a container's volumes have by design. Whoever else can write there was given the same volume by the
/// administrator, so the checks of files and folders trust them.
namespace cafnode::base {

/// Whether a folder is as Kubernetes' `fsGroup` leaves it: this user's or root's, setgid, and writable by a group that
/// this process is in.
[[nodiscard]] bool is_group_volume(const struct stat& folder);

/// Whether others can write to the folder only because it is a volume: it is a group volume that not everybody can
/// write to, or a folder of this user or root that is bind-mounted at `path`, as an `emptyDir` is.
[[nodiscard]] bool is_volume(const std::string& path, const struct stat& folder);

/// Whether a folder above `path` is this user's or root's and keeps everybody else out.
[[nodiscard]] bool is_below_private_folder(const std::string& path);

/// The permissions of a file, without those that `fsGroup` gives to the group of the volume that it stands in.
[[nodiscard]] mode_t mode_without_volume_group(const std::string& path, const struct stat& file);

} // namespace cafnode::base
