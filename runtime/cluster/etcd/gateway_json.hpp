#pragma once

#include "runtime/consensus/etcd/client.hpp"

#include <string_view>

namespace cafnode::cluster::etcd_gateway {

// The messages of etcd's JSON gateway. It writes 64-bit numbers as texts, leaves defaults out, and ignores fields that
// it does not know: a misspelt condition is no condition. Pure.

[[nodiscard]] std::string transaction_json(const consensus::etcd::transaction& wanted);
[[nodiscard]] std::string watch_json(const consensus::etcd::watch_request& wanted);
[[nodiscard]] std::string login_json(std::string_view name, std::string_view password);

[[nodiscard]] consensus::etcd::outcome read_transaction(int status, std::string_view body);
[[nodiscard]] base::result<std::string, consensus::etcd::failure> read_token(int status, std::string_view body);

/// The events of one line of a watch. A watch that etcd cancels keeps its connection open, so that is a failure here.
[[nodiscard]] base::result<std::vector<consensus::etcd::key_value>, consensus::etcd::failure>
read_watch_line(std::string_view line);

/// Of an answer that is no success.
[[nodiscard]] consensus::etcd::failure read_error(int status, std::string_view body);

} // namespace cafnode::cluster::etcd_gateway
