#include "apps/ctl/output.hpp"
#include "apps/ctl/show.hpp"
#include "apps/ctl/tls_commands.hpp"
#include "runtime/identity/issuing.hpp"
#include "runtime/identity/key_files.hpp"
#include "runtime/identity/server_certificate.hpp"
#include "runtime/identity/trust.hpp"

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <fmt/format.h>

namespace cafnode::ctl {

namespace {

using identity::certificate;

struct inspected {
  certificate shown;
  bool has_key = false;
  std::vector<std::string> problems;
};

std::string sentence(const identity::fault& why) {
  return why.message + ": " + why.hint;
}

/// A file with a key has to be as closed as one that a node reads.
identity::result<std::vector<inspected>> look_into(const std::string& file, base::wall_time now) {
  const auto text = identity::read_public_file(file);
  if (!text)
    return base::failure{text.fault()};
  const auto all = identity::read_certificates(text.value(), file);
  if (!all)
    return base::failure{all.fault()};
  std::vector<inspected> out;
  for (const certificate& each : all.value())
    out.push_back({each, false, identity::problems_of(each, now)});
  if (text.value().find("PRIVATE KEY") == base::wiped_text::npos)
    return out;
  const auto whole = identity::load_credential(file);
  out.front().has_key = whole.has_value();
  if (!whole)
    out.front().problems.push_back(sentence(whole.fault()));
  return out;
}

/// Whether other nodes, which trust what is in that file, would take it.
void hold_against(inspected& one, const identity::trust& trusted, base::wall_time now) {
  if (identity::is_server(one.shown)) {
    if (!identity::is_signed_by(one.shown, trusted))
      one.problems.push_back("it is of another authority, '" + one.shown.issuer +
                             "': clients need that one's certificate");
    return;
  }
  const auto name =
      one.shown.uris.size() == 1 ? identity::parse_node_name(one.shown.uris.front()) : identity::parse_node_name({});
  const auto found = identity::check_peer(one.shown, trusted, {name ? name.value().cluster : std::string{}}, now);
  if (!found)
    one.problems.push_back(sentence(found.fault().why));
}

std::vector<std::string> names_of(const certificate& shown) {
  return identity::is_server(shown) ? identity::hosts_of(shown) : shown.uris;
}

const char* kind_of(const certificate& shown) {
  return shown.is_authority ? "authority" : identity::is_server(shown) ? "server" : "node";
}

std::string uris_text(const certificate& shown) {
  std::string out;
  for (const std::string& each : names_of(shown))
    out += (out.empty() ? "" : ", ") + identity::harmless(each);
  return out.empty() ? "none" : out;
}

std::string inspected_text(const inspected& one, base::wall_time now, const look& how) {
  const certificate& shown = one.shown;
  std::string out = fmt::format("{}\nkind         {}{}\nissuer       {}\nvalid        {} to {}, {} days left\n"
                                "key          {}\nserial       {}\nfingerprint  {}\n",
                                tinted(uris_text(shown), tint::bold, how), kind_of(shown),
                                one.has_key ? ", with its private key" : "", shown.issuer,
                                identity::utc_text(shown.begins), identity::utc_text(shown.ends),
                                identity::days_left(shown, now), shown.key, shown.serial, shown.fingerprint);
  for (const std::string& each : one.problems)
    out += fmt::format("{}      {}\n", tinted("problem", tint::bad, how), printable(each));
  return out;
}

boost::json::value inspected_json(const inspected& one, base::wall_time now) {
  const certificate& shown = one.shown;
  const auto names = names_of(shown);
  return boost::json::object{{"names", boost::json::array(names.begin(), names.end())},
                             {"kind", kind_of(shown)},
                             {"has_key", one.has_key},
                             {"issuer", shown.issuer},
                             {"begins", identity::utc_text(shown.begins)},
                             {"ends", identity::utc_text(shown.ends)},
                             {"days_left", identity::days_left(shown, now)},
                             {"key", shown.key},
                             {"serial", shown.serial},
                             {"fingerprint", shown.fingerprint},
                             {"problems", boost::json::array(one.problems.begin(), one.problems.end())}};
}

} // namespace

exit_code inspect_certificate(const options& chosen, const tls_wish& wish) {
  const auto now = std::chrono::time_point_cast<base::wall_time::duration>(std::chrono::system_clock::now());
  auto found = look_into(wish.file, now);
  const auto refuse = [&chosen](const identity::fault& why) {
    return fail(chosen, {exit_code::failed, "failed", why.message, why.hint});
  };
  if (!found)
    return refuse(found.fault());
  if (!wish.ca_cert_file.empty()) {
    const auto trusted = identity::load_trust(wish.ca_cert_file);
    if (!trusted)
      return refuse(trusted.fault());
    hold_against(found.value().front(), trusted.value(), now);
  }
  std::string text;
  boost::json::array list;
  bool is_well = true;
  for (const inspected& each : found.value()) {
    text += (text.empty() ? "" : "\n") + inspected_text(each, now, chosen.how);
    list.push_back(inspected_json(each, now));
    is_well = is_well && each.problems.empty();
  }
  put(chosen.as_json ? json_line(boost::json::object{{"file", wish.file}, {"certificates", std::move(list)}}) : text);
  return is_well ? exit_code::ok : exit_code::failed;
}

} // namespace cafnode::ctl
