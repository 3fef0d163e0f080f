#include "apps/ctl/setup/prometheus_files.hpp"

#include "conf/node_config.hpp"
#include "runtime/base/json_text.hpp"

#include <fmt/format.h>

#include <filesystem>

namespace cafnode::setup {

namespace {

std::string with_job(const std::string& job_name, const std::string& settings) {
  std::error_code ignored;
  const auto prefix = std::filesystem::read_symlink("/proc/self/exe", ignored).parent_path().parent_path();
  return fmt::format("# Run `prometheus --config.file` with this file, as the user who owns it.\n"
                     "global: {{scrape_interval: 5s, evaluation_interval: 5s}}\n"
                     "rule_files: [{}]\n"
                     "scrape_configs:\n"
                     "  - job_name: {}\n{}",
                     base::json_string((prefix / "share/caf-node/monitoring/alerts.yml").string()),
                     base::json_string(job_name), settings);
}

} // namespace

std::string single_node_prometheus_text() {
  return with_job("caf-node", fmt::format("    authorization: {{credentials_file: metrics.token}}\n"
                                          "    static_configs: [{{targets: [\"127.0.0.1:{}\"]}}]\n",
                                          conf::control_config{}.port));
}

std::string cluster_prometheus_text(const std::string& cluster_name) {
  return with_job("caf-node-" + cluster_name, fmt::format("    scheme: https\n"
                                                          "    tls_config: {{ca_file: ca.crt}}\n"
                                                          "    authorization: {{credentials_file: read.token}}\n"
                                                          "    file_sd_configs: [{{files: [{}]}}]\n",
                                                          targets_file));
}

std::string targets_text(std::span<const host_layout> hosts) {
  std::string text;
  for (const auto& host : hosts)
    text += fmt::format("- targets: [{}]\n", base::json_string(endpoint(host.entry.address, host.control_port)));
  return text;
}

} // namespace cafnode::setup
