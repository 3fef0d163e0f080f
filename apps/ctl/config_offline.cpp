#include "apps/ctl/config_offline.hpp"

#include "apps/ctl/cluster_schema.hpp"
#include "apps/ctl/output.hpp"
#include "conf/cluster_document.hpp"
#include "conf/egress_check.hpp"
#include "conf/loader.hpp"
#include "conf/schema.hpp"

namespace cafnode::ctl {

exit_code validate_config(const std::string& file, bool as_json) {
  auto read = conf::load_file(file);
  conf::check_egress_files(read, true); // those of a cluster are on its hosts
  if (auto text = conf::read_text_file(file))
    if (const conf::cluster_document document{file, std::move(text).value()}; document.has_cluster_kind())
      read.faults = document.check();
  if (as_json)
    put(conf::faults_to_json(read.faults) + "\n");
  else
    put(conf::format_faults(read.faults) + (read.usable() ? file + ": ok\n" : ""));
  return read.usable() ? exit_code::ok : exit_code::bad_config;
}

exit_code print_config_schema(bool cluster) {
  put(cluster ? cluster_schema() : conf::schema_to_json());
  return exit_code::ok;
}

} // namespace cafnode::ctl
