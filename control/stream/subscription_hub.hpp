#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace cafnode::control {

/// One subscriber's position in something that changes. It is only asked when the subscriber can take more, so a slow
/// subscriber costs no queue: the feed decides whether to conflate, or to report what was lost.
class feed {
public:
  virtual ~feed() = default;

  /// The next message; none while the subscriber is up to date.
  [[nodiscard]] virtual std::optional<std::string> next() = 0;

  /// True: it has nothing, and will call `ring` when it has. It is not asked until then.
  [[nodiscard]] virtual bool is_asleep() const { return false; }

  /// Is given once. `ring` has it asked at the hub's next turn, and does not wake the hub. It is for the hub's thread,
  /// outside of a turn, while this feed lives.
  virtual void ring_with(std::function<void()> /*ring*/) {}
};

/// Where one client's messages go.
class outlet {
public:
  virtual ~outlet() = default;

  [[nodiscard]] virtual bool is_open() const = 0;

  /// Whoever makes room again wakes the hub.
  [[nodiscard]] virtual bool has_room() const = 0;
  virtual void send(std::string message) = 0;
};

/// Moves messages from feeds to outlets, one per subscription in each turn of the control thread. Publishers only wake
/// it, so no client can hold an actor. On the control thread, except for `waker`'s function.
class subscription_hub : public std::enable_shared_from_this<subscription_hub> {
public:
  using client_id = std::uint64_t;

  static constexpr std::size_t subscriptions_max = 96; // of one client

  /// `post` runs a function later on the control thread.
  explicit subscription_hub(std::function<void(std::function<void()>)> post,
                            std::size_t subscriptions = subscriptions_max)
      : post_{std::move(post)}, subscriptions_max_{subscriptions} {}

  /// The client stays until it is removed or its outlet has closed.
  [[nodiscard]] client_id add(std::shared_ptr<outlet> to);
  void remove(client_id client);

  /// Replaces the client's subscription of that name. False: the client has gone, or has too many.
  bool subscribe(client_id client, const std::string& name, std::unique_ptr<feed> from);
  void unsubscribe(client_id client, const std::string& name);

  /// Some feed may have news, or some outlet room.
  void wake();

  /// Serves every client at once, for a publisher on the hub's own thread. Not from inside a feed or an outlet.
  /// Each feed gives up to `rounds` messages.
  void flush(std::size_t rounds = 1);

  /// The same as a function for any thread. It returns at once, and may outlive the hub.
  [[nodiscard]] std::function<void()> waker();

private:
  struct subscriber {
    std::shared_ptr<outlet> to;
    std::map<std::string, std::unique_ptr<feed>> feeds{};
    std::map<std::string_view, feed*> awake{}; // those of them that are asked
    std::string served_last{};                 // so that a busy feed cannot starve the others of a slow client
  };

  void pump();
  static bool serve(subscriber& client, std::size_t messages);

  std::function<void(std::function<void()>)> post_;
  std::size_t subscriptions_max_;
  std::shared_ptr<std::atomic<bool>> is_woken_ = std::make_shared<std::atomic<bool>>(false);
  std::map<client_id, subscriber> clients_;
  std::map<client_id, subscriber*> attended_; // all but those whose feeds are all asleep
  client_id last_client_ = 0;
};

} // namespace cafnode::control
