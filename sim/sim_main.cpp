#include "runtime/base/spelling.hpp"
#include "runtime/base/standard_output.hpp"
#include "sim/audit_file.hpp"
#include "sim/control_token.hpp"
#include "sim/dialects/venues.hpp"
#include "sim/exchange_server.hpp"
#include "sim/host/json_params.hpp"

#include <CLI/CLI.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/json/stream_parser.hpp>
#include <fmt/format.h>

#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <sys/resource.h>

namespace {

using namespace cafnode;

constexpr int exit_usage = 2;
constexpr int exit_internal = 70;
constexpr int exit_temporary = 75;
constexpr int exit_config = 78;

class machine_clock final : public base::clock_source {
public:
  [[nodiscard]] base::moment now() const override {
    return {base::clock::now(), std::chrono::floor<std::chrono::microseconds>(std::chrono::system_clock::now())};
  }
};

struct arguments {
  std::string venue = "deribit";
  std::string address = "127.0.0.1";
  std::uint16_t port = 9443;
  std::uint16_t control_port = 9444;
  bool no_control = false;
  std::string control_address = "127.0.0.1";
  std::string control_token_file;
  bool is_private = false;
  bool control_tls = false;
  bool tls = false;
  std::string certificate;
  std::string key;
  std::string state_dir;
  std::string config;
  std::string faults;
  std::string audit;
  std::uint64_t seed = 1;
  std::vector<std::string> set;
  bool print_settings = false;
  bool explain_settings = false;
  bool list_faults = false;
};

struct configuration {
  const sim::venue* venue = nullptr;
  std::unique_ptr<sim::host_settings> rules;
  std::vector<sim::fault_spec> script;
};

using faulty = base::failure<std::string>;

/// Where a text stops being JSON, and why.
std::string json_error(std::string_view text) {
  boost::json::stream_parser parser;
  boost::system::error_code error;
  const auto good = text.substr(0, parser.write(text, error));
  return fmt::format("line {}: {}; JSON has no comments, no trailing commas and no NaN",
                     std::ranges::count(good, '\n') + 1, error ? error.message() : "it ends too early");
}

base::result<boost::json::value, std::string> read_file(const std::string& path) {
  std::ifstream file{path, std::ios::binary};
  if (!file)
    return faulty{fmt::format("cannot read '{}'", path)};
  std::ostringstream text;
  text << file.rdbuf();
  if (text.view().size() > (std::size_t{10} << 20U))
    return faulty{fmt::format("'{}' is larger than 10 MB", path)};
  auto value = sim::parse_json(base::skip_byte_order_mark(text.view()));
  if (text.view().starts_with("\xff\xfe") || text.view().starts_with("\xfe\xff"))
    return faulty{fmt::format("'{}' is UTF-16: save it as UTF-8 text", path)};
  if (!value)
    return faulty{fmt::format("'{}' is not JSON: {}", path, json_error(base::skip_byte_order_mark(text.view())))};
  return std::move(*value);
}

/// Appends the faults of a JSON list. Empty when done, otherwise what is wrong and where.
std::string add_script(const boost::json::value& list, std::string_view where, configuration& into) {
  if (!list.is_array())
    return fmt::format("{}: faults must be a list", where);
  std::size_t number = 0;
  for (const auto& one : list.get_array()) {
    ++number;
    if (!one.is_object())
      return fmt::format("{}: fault {} is not an object", where, number);
    auto spec = sim::read_fault(one.get_object(), into.venue->faults);
    if (!spec)
      return fmt::format("{}: fault {}: {}", where, number, spec.fault());
    into.script.push_back(std::move(spec).value());
  }
  return {};
}

std::string add_config(const std::string& path, configuration& into) {
  auto file = read_file(path);
  if (!file)
    return file.fault();
  if (!file.value().is_object())
    return fmt::format("'{}' must hold an object with 'settings' and 'faults'", path);
  for (const auto& [key, value] : file.value().get_object()) {
    if (key == "settings" && value.is_object()) {
      if (const auto why = sim::change_settings(*into.rules, value.get_object()))
        return fmt::format("{}: {}", path, *why);
    } else if (key == "faults") {
      if (std::string fault = add_script(value, path, into); !fault.empty())
        return fault;
    } else {
      return fmt::format("{}: unknown or malformed '{}'; known are 'settings' (an object) and 'faults' (a list)", path,
                         std::string_view{key.data(), key.size()});
    }
  }
  return {};
}

std::string add_set(const std::string& pair, configuration& into) {
  const std::size_t equals = pair.find('=');
  if (equals == std::string::npos)
    return fmt::format("--set takes name=value, not '{}'", pair);
  const std::string text = pair.substr(equals + 1);
  boost::json::value value = boost::json::string{text};
  const bool is_quoted = text.starts_with('"');
  if (auto typed = sim::parse_json(text); typed && (is_quoted || !typed->is_string())) // 1.5 stays the text it is
    value = std::move(*typed);
  return sim::change_settings(*into.rules, {{pair.substr(0, equals), std::move(value)}}).value_or("");
}

base::result<configuration, std::string> configure(const arguments& given, const sim::venue& venue) {
  configuration chosen{&venue, venue.make_settings(), {}};
  std::string fault;
  if (!given.config.empty())
    fault = add_config(given.config, chosen);
  for (const auto& pair : given.set)
    if (fault.empty())
      fault = add_set(pair, chosen);
  if (fault.empty() && !given.faults.empty()) {
    auto file = read_file(given.faults);
    fault = file ? add_script(file.value(), given.faults, chosen) : file.fault();
  }
  if (!fault.empty())
    return faulty{std::move(fault)};
  return chosen;
}

int complain(int code, std::string_view text) {
  base::write_error(fmt::format("exchange-sim: {}\n", text));
  return code;
}

int print(const std::string& text) {
  const auto why = base::write_output(text);
  return why.empty() ? 0 : complain(exit_temporary, "standard output could not be written: " + why);
}

/// The folder of a certificate that was made for this run only: nobody has named it, and nobody needs it afterwards.
class passing_folder {
public:
  explicit passing_folder(std::filesystem::path path) : path_{std::move(path)} {}

  ~passing_folder() {
    std::error_code ignored;
    if (!path_.empty())
      std::filesystem::remove_all(path_, ignored);
  }

  passing_folder(const passing_folder&) = delete;
  passing_folder& operator=(const passing_folder&) = delete;

private:
  std::filesystem::path path_;
};

base::result<sim::tls_files, std::string> tls_identity(const arguments& given) {
  if (!given.certificate.empty() || !given.key.empty()) {
    if (given.certificate.empty() || given.key.empty())
      return faulty{"--cert and --key go together"};
    return sim::tls_files{given.certificate, given.key, ""};
  }
  std::string folder = given.state_dir;
  if (folder.empty()) {
    std::error_code bad; // then it cannot be made either
    auto pattern = (std::filesystem::temp_directory_path(bad) / "exchange-sim-XXXXXX").string();
    if (::mkdtemp(pattern.data()) == nullptr)
      return faulty{"cannot make a temporary folder for the certificate; name one with --state-dir"};
    ::chmod(pattern.c_str(), 0755);
    folder = pattern;
  }
  return sim::make_tls_files(folder);
}

/// Thousands of connections need as many descriptors.
void raise_descriptor_limit() {
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) == 0) {
    limit.rlim_cur = limit.rlim_max;
    ::setrlimit(RLIMIT_NOFILE, &limit);
  }
}

void announce(const arguments& given, const sim::venue& venue, const sim::exchange_server& server,
              const sim::tls_files& files) {
  const bool any = given.address == "0.0.0.0" || given.address == "::";
  const std::string host = any || given.tls ? "localhost" : given.address;
  fmt::print("websocket  {}://{}:{}{}\n", given.tls ? "wss" : "ws", host, server.port(), venue.socket_path);
  fmt::print("http       {}://{}:{}{}\n", given.tls ? "https" : "http", host, server.port(), venue.http_path);
  if (server.control_port() != 0)
    fmt::print("control    {}://{}:{}/\n", given.control_tls ? "https" : "http", given.control_address,
               server.control_port());
  if (!files.authority.empty())
    fmt::print("ca file    {}\n", files.authority);
  if (!given.audit.empty())
    fmt::print("audit log  {}\n", given.audit);
  fmt::print("account    client id 'sim-key', client secret {}\n",
             given.is_private ? "the control token" : "'sim-secret'");
  std::fflush(stdout);
}

base::result<sim::control_options, std::string> control_access(const arguments& given) {
  boost::system::error_code bad;
  const auto address =
      boost::asio::ip::make_address(given.control_address == "localhost" ? "127.0.0.1" : given.control_address, bad);
  if (bad)
    return faulty{fmt::format("--control-address takes an IP address without a port, not '{}'", given.control_address)};
  if (given.control_tls && !given.tls)
    return faulty{"--control-tls uses the certificate of --tls: add that"};
  sim::control_options out;
  out.address = address.to_string();
  if (given.control_token_file.empty() && !address.is_loopback())
    return faulty{"beyond loopback the control API needs a token: add --control-token-file"};
  if (given.control_token_file.empty())
    return out;
  auto token = sim::read_control_token(given.control_token_file);
  if (!token)
    return faulty{token.fault()};
  out.token = std::move(token).value();
  return out;
}

int serve(const arguments& given, const configuration& chosen, const sim::control_options& control) {
  const machine_clock clock;
  std::unique_ptr<sim::audit_file> file;
  if (!given.audit.empty()) {
    auto opened = sim::audit_file::open(given.audit);
    if (!opened)
      return complain(exit_config, opened.fault());
    file = std::move(opened).value();
  }
  sim::audit_buffer latest{file.get()};
  sim::audit_log audit{clock, given.no_control ? static_cast<sim::audit_store*>(file.get()) : &latest};
  sim::server_options options;
  options.control = control;
  options.control.audit = &latest;
  sim::tls_files files;
  if (given.tls) {
    auto made = tls_identity(given);
    if (!made)
      return complain(exit_config, made.fault());
    files = std::move(made).value();
    auto loaded = sim::load_tls_server(files);
    if (!loaded)
      return complain(exit_config, loaded.fault());
    options.tls = std::move(loaded).value();
    options.control.tls = given.control_tls ? options.tls : nullptr;
  }
  const passing_folder made{given.state_dir.empty() ? std::filesystem::path{files.authority}.parent_path()
                                                    : std::filesystem::path{}};
  options.address = given.address;
  options.port = given.port;
  if (!given.no_control)
    options.control_port = given.control_port;
  options.front.seed = given.seed;
  options.venue = chosen.venue->name;
  options.front.settings =
      sim::parse_json(sim::print_values(*chosen.rules)).value_or(boost::json::object{}).as_object();
  options.front.script = chosen.script;
  options.front.logs_address_peaks = true;

  boost::asio::io_context io{1};
  auto server = sim::exchange_server::open(io, std::move(options), clock, audit);
  if (!server)
    return complain(server.fault().port_in_use ? exit_temporary : exit_config, server.fault().text);
  if (given.is_private)
    server.value()->replace_secrets(control.token);
  announce(given, *chosen.venue, *server.value(), files);
  boost::asio::signal_set signals{io, SIGINT, SIGTERM};
  signals.async_wait([&io, &server](boost::system::error_code, int) {
    server.value()->stop();
    io.stop();
  });
  io.run();
  return 0;
}

void add_options(CLI::App& app, arguments& given) {
  app.set_version_flag("--version", "exchange-sim " CAFNODE_VERSION);
  app.add_option("--venue", given.venue, "the exchange to simulate: " + sim::venue_names())->capture_default_str();
  app.add_option("--port", given.port, "the port for WebSocket and HTTP; 0 picks a free port")->capture_default_str();
  app.add_option("--control-port", given.control_port,
                 "the port of the control API, which injects faults and sets prices; 0 picks a free port")
      ->capture_default_str();
  app.add_option("--control-address", given.control_address,
                 "the address of the control API; anything but loopback needs --control-token-file")
      ->capture_default_str();
  app.add_option("--control-token-file", given.control_token_file,
                 "a private file with the token that every call to the control API must send");
  app.add_flag("--private", given.is_private,
               "keep other local users out: the control token is the secret of every account")
      ->needs("--control-token-file");
  app.add_flag("--control-tls", given.control_tls, "serve the control API over TLS, with the certificate of --tls");
  app.add_flag("--no-control", given.no_control, "turn the control API off");
  app.add_option("--address", given.address, "the address for WebSocket and HTTP")->capture_default_str();
  app.add_flag("--tls", given.tls, "use TLS; makes a certificate for localhost unless --cert and --key are given");
  app.add_option("--cert", given.certificate, "PEM file with the certificate chain");
  app.add_option("--key", given.key, "PEM file with the private key");
  app.add_option("--state-dir", given.state_dir, "the folder for the certificate and the CA file that --tls makes");
  app.add_option("--config", given.config, "JSON file: {\"settings\": {...}, \"faults\": [...]}");
  app.add_option("--faults", given.faults, "JSON file: a list of faults, each with at_ms");
  app.add_option("--set", given.set, "change a setting, as name=value; may be repeated. See --explain-settings");
  app.add_option("--audit", given.audit, "append the audit log to this file, as JSON lines");
  app.add_option("--seed", given.seed, "the random seed for the market and everything else")->capture_default_str();
  app.add_flag("--print-settings", given.print_settings, "print the settings as JSON and exit");
  app.add_flag("--explain-settings", given.explain_settings, "print what each setting of the exchange does and exit");
  app.add_flag("--list-faults", given.list_faults, "print the faults that can be injected at this exchange and exit");
}

std::string fault_names(const sim::venue& venue) {
  std::string lines;
  for (const auto type : venue.faults)
    lines.append(name_of(type)).push_back('\n');
  return lines;
}

int run(int argc, char** argv) {
  CLI::App app{"A simulator of an exchange, over WebSocket and HTTP, with faults on demand."};
  arguments given;
  add_options(app, given);
  try {
    app.parse(argc, argv);
  } catch (const CLI::Success& asked) { // --help, --version
    std::ostringstream text;
    static_cast<void>(app.exit(asked, text));
    return print(text.str());
  } catch (const CLI::ParseError& fault) {
    static_cast<void>(app.exit(fault));
    return exit_usage;
  }
  const auto venue = sim::find_venue(given.venue);
  if (!venue)
    return complain(exit_usage, venue.fault());
  if (given.explain_settings)
    return print(sim::explain_values(*venue.value()->make_settings()));
  if (given.list_faults)
    return print(fault_names(*venue.value()));
  if (!given.tls && !(given.certificate.empty() && given.key.empty()))
    return complain(exit_config, "--cert and --key are of no use without TLS: add --tls, or leave them out");
  const auto chosen = configure(given, *venue.value());
  if (!chosen)
    return complain(exit_config, chosen.fault());
  if (given.print_settings)
    return print(sim::print_values(*chosen.value().rules));
  const auto control = control_access(given);
  if (!control)
    return complain(exit_config, control.fault());
  raise_descriptor_limit();
  std::signal(SIGPIPE, SIG_IGN);
  return serve(given, chosen.value(), control.value());
}

} // namespace

int main(int argc, char** argv) {
  base::hold_standard_files();
  try {
    return run(argc, argv);
  } catch (const std::exception& broken) {
    return complain(exit_internal, broken.what());
  }
}
