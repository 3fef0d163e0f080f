#include "apps/ctl/line.hpp"
#include "runtime/identity/node_name.hpp"

#include <CLI/CLI.hpp>

namespace cafnode::ctl {

namespace {

std::string check_part(const std::string& text) {
  return identity::is_part(text) ? "" : "not a name: 1 to 32 of a-z, 0-9 and '-', not beginning with '-'";
}

void add_ca_key(CLI::App& command, line& said) {
  command.add_option("--ca-key-file", said.tls.ca_key_file, "The authority's key, as `tls ca create` made it")
      ->check(check_text)
      ->capture_default_str();
}

void add_days(CLI::App& command, line& said, const char* usual) {
  constexpr std::uint32_t most = 7'300;
  command.add_option("--days", said.tls.days, "How many days it is valid")
      ->check(CLI::Range(std::uint32_t{1}, most))
      ->default_str(usual);
}

} // namespace

void add_tls(CLI::App& app, line& said) {
  CLI::App* tls = add_group(app, "tls", "Certificates for the nodes of a cluster; works offline");
  CLI::App* ca = add_group(*tls, "ca", "The certificate authority that signs the certificates of a cluster's nodes");
  CLI::App* authority = add(
      *ca, "create", "Make an authority: ca.key, which stays off the nodes, and ca.crt, which every node gets",
      [](const line& with) { return create_authority(with.chosen, with.tls); }, said);
  authority->add_option("CLUSTER", said.tls.cluster, "The cluster's name: a-z, 0-9 and '-'")
      ->required()
      ->check(check_part);
  authority
      ->add_option("--folder", said.tls.folder,
                   "The folder for both files; it must exist, and be closed to other users")
      ->check(check_text)
      ->capture_default_str();
  add_days(*authority, said, "3650");
  CLI::App* cert = add_group(*tls, "cert", "The certificates of nodes");
  CLI::App* create = add(
      *cert, "create", "Make a certificate with its key, in one file for that node alone",
      [](const line& with) { return create_certificate(with.chosen, with.tls); }, said);
  create->add_option("REGION", said.tls.region, "The node's region, as its configuration has it")
      ->required()
      ->check(check_part);
  create->add_option("NODE", said.tls.node, "The node's name, as its configuration has it")
      ->required()
      ->check(check_part);
  create->add_option("--out-file", said.tls.file, "The file to write; by default NODE.pem")->check(check_text);
  add_ca_key(*create, said);
  add_days(*create, said, "365");
  CLI::App* inspect = add(
      *tls, "inspect", "Show and check a certificate; exits with 1 if it has a problem, or expires soon",
      [](const line& with) { return inspect_certificate(with.chosen, with.tls); }, said);
  inspect->add_option("FILE", said.tls.file, "A certificate, with or without its key")->required()->check(check_text);
  inspect->add_option("--ca-cert-file", said.tls.ca_cert_file, "Also check that nodes with this ca.crt would accept it")
      ->check(check_text);
  CLI::App* renew = add(
      *tls, "renew", "Replace a node's key and certificate; the old file is kept under a hidden name",
      [](const line& with) { return renew_certificate(with.chosen, with.tls); }, said);
  renew->add_option("FILE", said.tls.file, "The node's certificate file")->required()->check(check_text);
  add_ca_key(*renew, said);
  add_days(*renew, said, "365");
  for (CLI::App* each : {authority, create, inspect, renew})
    add_offline(*each, said);
}

} // namespace cafnode::ctl
