#include "apps/ctl/line.hpp"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <utility>

namespace cafnode::ctl {

namespace {

/// The full name for an abbreviation that traders use; other text stays as it is.
std::string time_in_force_of(const std::string& typed) {
  for (const auto& [abbreviation, name] : {std::pair{"gtc", "good_til_cancelled"},
                                           {"day", "good_til_day"},
                                           {"fok", "fill_or_kill"},
                                           {"ioc", "immediate_or_cancel"}})
    if (CLI::ignore_case(typed) == abbreviation)
      return name;
  return typed;
}

void add_stop_options(CLI::App& place, CLI::Option_group& kind, new_order& order) {
  // Without a price, a stop is a market stop.
  const auto take = [&order, &kind](const std::string& price) {
    order.trigger_price = price;
    kind.require_option(0, 1);
  };
  CLI::Option* stop =
      place
          .add_option_function<std::string>("--trigger-price", take,
                                            "A stop that fires at this price; a market stop unless it has --price")
          ->check(check_text);
  place.add_option("--trigger", order.trigger, "Which kind of stop: stop_loss unless given")
      ->check(CLI::IsMember({"stop_loss", "take_profit"}))
      ->transform([](std::string typed) {
        std::ranges::replace(typed, '-', '_');
        return typed;
      })
      ->needs(stop);
  place.add_option("--trigger-by", order.trigger_by, "The price that it watches: mark unless given")
      ->check(CLI::IsMember({"mark", "last"}))
      ->needs(stop);
  place.add_flag("--protective", order.is_protective, "A reduce-only stop that outlives halts and `cancel --all`")
      ->needs(stop);
  place
      .add_option("--pair-with", order.pair_with, "The id of another exit: when one is filled, the other is cancelled")
      ->check(check_text);
  place.add_option("--key", order.key, "The strategy key whose position this reduce-only order closes")
      ->check(check_text);
}

void add_place(CLI::App& orders, line& said) {
  CLI::App* place = add(
      orders, "place", "Place one order", [](const line& with) { return place_order(with.chosen, with.order); }, said);
  place->add_option("CONNECTION", said.order.connection)->required();
  place->add_option("SIDE", said.order.side, "buy or sell")->required()->check(CLI::IsMember({"buy", "sell"}));
  place->add_option("AMOUNT", said.order.amount, "In the instrument's unit")->required();
  place->add_option("INSTRUMENT", said.order.instrument, "For example BTC-PERPETUAL")->required();
  CLI::Option_group* kind = place->add_option_group("kind", "One of");
  kind->add_option("--price", said.order.price,
                   "A limit order at this price; combos have prices of zero and below, too")
      ->check(check_text);
  kind->add_flag("--market", said.market, "A market order, which trades at once at whatever price there is");
  kind->require_option(1);
  place->add_option("--id", said.order.id, "Your own name for it: the same command again places nothing a second time")
      ->check(check_text);
  place->add_option("--tif", said.order.tif, "Of a limit order; a market order trades at once, whatever this says")
      ->check(CLI::IsMember({"good_til_cancelled", "good_til_day", "fill_or_kill", "immediate_or_cancel"}))
      ->transform(time_in_force_of);
  place->add_flag("--post-only", said.order.post_only, "Refused if it would trade at once");
  place->add_flag("--reduce-only", said.order.reduce_only, "Only makes a position smaller");
  place
      ->add_option("--after-loss", said.order.after_loss,
                   "When the exchange cancels it with its connection: place the rest again (restore, what a resting "
                   "order does by itself), leave it, or cancel what is left of it, too")
      ->check(CLI::IsMember({"restore", "leave", "cancel"}));
  add_stop_options(*place, *kind, said.order);
}

/// Which order a command is about.
void add_name(CLI::App& command, line& said) {
  command.add_option("ORDER", said.which.name, "Its id, its label, or the exchange's id")
      ->required()
      ->check(check_text);
  command
      .add_option("--connection", said.which.connection,
                  "Of this connection; needed only if two connections have such an order")
      ->check(check_text);
}

/// The form `CONNECTION LABEL`. To be added behind ORDER and --connection: options are read in the order of adding.
void add_label(CLI::App& command, line& said) {
  const auto take = [&said](const std::string& label) {
    said.which.connection = std::exchange(said.which.name, label);
  };
  command
      .add_option_function<std::string>("LABEL", take, "With two words, the first is the connection and this the order")
      ->check(check_text)
      ->excludes("--connection");
}

void add_cancel(CLI::App& orders, line& said) {
  const auto run = [](const line& with) {
    const auto& which = with.orders;
    return which.all ? cancel_all_orders(with.chosen, {with.name, with.which.connection, which.instrument, which.side,
                                                       with.key, with.order.is_protective})
                     : cancel_order(with.chosen, with.which);
  };
  CLI::App* cancel =
      add(orders, "cancel", "Cancel an order, or all. A cancel holds: the order is never placed again", run, said);
  CLI::Option* name =
      cancel->add_option("ORDER", said.which.name, "Its id, its label, or the exchange's id")->check(check_text);
  CLI::Option* all =
      cancel
          ->add_flag("--all", said.orders.all,
                     "Every order of the cluster that the options below match; waits until they are gone")
          ->excludes(name);
  cancel->add_option("--connection", said.which.connection, "Of this connection or pool")->check(check_text);
  add_label(*cancel, said);
  cancel->add_option("--pool", said.name, "With --all: of this pool")->check(check_text)->needs(all);
  cancel->add_option("--instrument", said.orders.instrument, "With --all: on this instrument")
      ->check(check_text)
      ->needs(all);
  cancel->add_option("--side", said.orders.side, "With --all: buy or sell")
      ->check(CLI::IsMember({"buy", "sell"}))
      ->needs(all);
  cancel->add_option("--key", said.key, "With --all: of the strategy with this key")->check(check_text)->needs(all);
  cancel->add_flag("--protective", said.order.is_protective, "With --all: protective stops too")->needs(all);
  cancel->parse_complete_callback([name, all] {
    if (name->count() == 0 && all->count() == 0)
      throw CLI::RequiredError{"ORDER or --all"};
  });
}

void add_changes(CLI::App& orders, line& said) {
  CLI::App* edit = add(
      orders, "edit", "Change an open order",
      [](const line& with) {
        return edit_order(with.chosen, with.which, with.amount, with.price, with.order.trigger_price);
      },
      said);
  add_name(*edit, said);
  add_label(*edit, said);
  CLI::Option_group* terms = edit->add_option_group("terms", "One or more of");
  terms->add_option("--amount", said.amount, "The new total, fills included")->check(check_text);
  terms->add_option("--price", said.price, "The new price")->check(check_text);
  terms->add_option("--trigger-price", said.order.trigger_price, "The new trigger of a stop")->check(check_text);
  terms->require_option(1, 3);
  add_cancel(orders, said);
  CLI::App* reconcile = add(
      orders, "reconcile", "Ask the exchange about all open orders of a connection, at once",
      [](const line& with) { return reconcile_orders(with.chosen, with.name); }, said);
  reconcile->add_option("CONNECTION", said.name)->required()->check(check_text);
}

void add_filter(CLI::App& command, line& said) {
  command.add_option("CONNECTION", said.orders.connection, "Of this connection; of all without it")->check(check_text);
  command.add_option("--state", said.orders.state, "In one of these, with commas between; live: all that are not over")
      ->type_name("{live,open,untriggered,triggered,in_doubt,unknown,filled,cancelled,rejected}")
      ->check(check_text);
  command.add_option("--instrument", said.orders.instrument, "On this instrument")->check(check_text);
  command.add_option("--side", said.orders.side, "buy or sell")->check(CLI::IsMember({"buy", "sell"}));
  command.add_option("--key", said.orders.key, "Of this strategy key")->check(check_text);
}

} // namespace

void add_orders(CLI::App& app, line& said) {
  CLI::App* orders = add_group(app, "order", "Orders, whether their connections are up or not");
  CLI::App* list = add(
      *orders, "ls", "List the live orders; orders in doubt come first",
      [](const line& with) { return list_orders(with.chosen, with.orders); }, said);
  add_filter(*list, said);
  list->add_flag("-a,--all", said.orders.all, "Also the latest finished orders");
  add_watch(*list, said);
  CLI::App* show = add(
      *orders, "show", "The whole story of one order, and what it waits for",
      [](const line& with) { return show_order(with.chosen, with.which); }, said);
  add_name(*show, said);
  add_watch(*show, said);
  add_place(*orders, said);
  add_changes(*orders, said);
  CLI::App* all = add(
      *orders, "export", "All orders that the node remembers, one JSON object with attempts and fills on each line",
      [](const line& with) { return export_orders(with.chosen, with.orders, with.as_csv); }, said);
  add_filter(*all, said);
  all->add_flag("--csv", said.as_csv, "Comma-separated values instead, for a spreadsheet");
}

void add_fills(CLI::App& app, line& said) {
  CLI::App* fills = add(
      app, "fills", "The latest fills of all connections",
      [](const line& with) { return tail_fills(with.chosen, with.fills); }, said);
  fills->add_option("-n", said.fills.count, "How many of the latest")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  fills->add_option("--after", said.fills.after, "All after this number, instead")->check(check_sequence);
  fills->add_flag("--own", said.fills.own, "The fills of this node's own connections, instead of the pools' fills");
  fills->add_flag("-f,--follow", said.fills.follow, "Keep printing new fills");
}

} // namespace cafnode::ctl
