#include "conf/diff.hpp"
#include "conf/loader.hpp"
#include "conf/secret_values.hpp"

#include <doctest/doctest.h>

#include <cstdlib>
#include <string>
#include <vector>

using namespace cafnode;
using namespace cafnode::conf;

namespace {

std::string node_text_with(const std::string& keys) {
  return "apiVersion: caf-node/v1\nkind: Node\nexchanges: []\n" + keys + "\n";
}

node_config config_in(const std::string& text) {
  const auto read = load_text("node.yaml", text);
  REQUIRE_MESSAGE(read.usable(), format_faults(read.faults));
  return read.config;
}

bool tells_secret(const std::string& text) {
  return text.find("hush") != std::string::npos;
}

} // namespace

SCENARIO("a secret is hidden however it is written, and an edited text gets it back") {
  for (const std::string keys :
       {"alerts:\n  webhook: https://h.test/hush\n  command: page hush # at night", "alerts.command: page hush",
        "alerts: {command: 'it''s hush, \"ü\"', webhook: \"https://h.test/\\x68ush\"}",
        "alerts:\r\n  command: page hush\r", "alerts:\n  command: >-\n    page\n    hush",
        "alerts:\n  command: page\n    hush", "alerts:\n  command: /bin/page hush",
        "egress: {groups: [{name: a, command: get hush}, {name: b, command: get hush 2}]}"}) {
    CAPTURE(keys);
    const std::vector stored{node_text_with(keys)};
    const auto shown = hide_secrets(stored.front());
    CHECK_FALSE(tells_secret(shown));
    CHECK_FALSE(diff(config_in(shown), config_in(stored.front())).empty());
    CHECK(restore_secrets(shown, stored).value() == stored.front());
    const auto edited = restore_secrets(shown + "log: {level: debug}\n", stored).value();
    const auto changes = diff(config_in(stored.front()), config_in(edited));
    REQUIRE(changes.size() == 1);
    CHECK(changes.front().path == "log.level");
  }
}

SCENARIO("comments and references are shown, and a secret that was commented out is not") {
  const auto plain = node_text_with("alerts: {webhook: /etc/hook, command: {from: env, name: PAGE}} # both");
  CHECK(hide_secrets(plain) == plain);
  const auto shown = hide_secrets(node_text_with("alerts:\n  # webhook: https://h.test/hush\n  command: hush # stays"));
  CHECK_FALSE(tells_secret(shown));
  CHECK(shown.ends_with(" # stays\n"));
  CHECK_FALSE(tells_secret(hide_secrets("alerts: {command: 'hush")));
  const auto folded = hide_secrets(node_text_with(
      "alerts:\n  # command: >-\n  #   curl hush\n  # Stays.\n  webhook: /hook # was https://h.test/hush"));
  CHECK((!tells_secret(folded) && folded.contains("# Stays.")));
}

SCENARIO("a placeholder gets its own secret, and is refused where no stored text has that") {
  const std::vector stored{node_text_with("alerts: {command: new}"), node_text_with("alerts: {command: old}")};
  const auto earlier = hide_secrets(stored.back()) + "# edited\n";
  CHECK(config_in(restore_secrets(earlier, stored).value()).alerts.command == "old");
  CHECK(restore_secrets(earlier, std::span{stored}.first(1)).fault().starts_with("'command' is <hidden "));
  CHECK_FALSE(resolve_secret_value(config_in(earlier).alerts.command).has_value());
}

SCENARIO("neither a difference nor a fault tells a secret") {
  const auto changes = diff(config_in(node_text_with("alerts: {command: hush}")),
                            config_in(node_text_with("alerts: {command: hush 2, webhook: 'http://h.test/hush'}")));
  REQUIRE(changes.size() == 2);
  for (const auto& each : changes)
    CHECK_FALSE(tells_secret(format_change(each)));
  for (const std::string keys :
       {"alerts: {webhook: h.test/hush}", "alerts: {webhook: 'https://a:hush@h.test/'}", "alerts: https://h.test/hush",
        "alerts: {command: [hush]}", "alerts: {command: {from: hush}}"}) {
    const auto read = load_text("node.yaml", node_text_with(keys));
    CHECK_FALSE(read.usable());
    CHECK_FALSE(tells_secret(format_faults(read.faults)));
  }
}

SCENARIO("commands that have the same placeholder still differ, so only the owner may exchange them") {
  const auto before = node_text_with("alerts: {command: costarring}");
  const auto after = node_text_with("alerts: {command: liquid}");
  REQUIRE(hide_secrets(before) == hide_secrets(after));
  CHECK(first_for_owner(config_in(before), config_in(after)).has_value());
}

SCENARIO("a reference is printed as one, and is fetched when it is used") {
  const auto read = load_text({}, node_text_with("alerts: {command: {name: CAF_TEST_HOOK, from: env}}"));
  const auto printed = print_config(read, false);
  CHECK(printed.find("command: {from: env, name: CAF_TEST_HOOK}\n") != std::string::npos);
  const auto command = config_in(printed).alerts.command;
  CHECK(resolve_secret_value(command).fault().find("CAF_TEST_HOOK is not set") != std::string::npos);
  ::setenv("CAF_TEST_HOOK", "page hush", 1);
  CHECK(resolve_secret_value(command).value() == "page hush");
  ::unsetenv("CAF_TEST_HOOK");
}
