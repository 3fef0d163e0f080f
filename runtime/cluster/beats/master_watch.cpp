#include "runtime/cluster/beats/master_watch.hpp"

#include "runtime/cluster/beats/beat_port.hpp"
#include "runtime/cluster/members/address.hpp"
#include "runtime/cluster/members/life_id.hpp"

#include <stdexcept>

namespace cafnode::cluster {

namespace {

constexpr std::uint64_t ask_every_us = 50'000;
constexpr std::uint64_t settling_us = 1'000'000;

void demand(bool holds, const std::string& otherwise) {
  if (!holds)
    throw std::invalid_argument{otherwise};
}

beat_key key_of_group(std::span<const unsigned char> secret) {
  demand(secret.size() >= 16 && secret.size() <= 4096, "a secret has 16 to 4096 bytes");
  return derive_key(secret, "caf-node heartbeat");
}

void demand_member(const std::string& name, const std::string& address) {
  demand(!name.empty() && name.size() <= 64, "a name has 1 to 64 bytes");
  demand(read_place(address).has_value(), "'" + address + "' is no ADDRESS:PORT; names are not looked up");
}

} // namespace

master_watch::master_watch(std::string name, const std::string& address, std::span<const unsigned char> secret)
    : name_{std::move(name)},
      address_{address},
      secret_{key_of_group(secret)},
      life_id_{draw_life_id()},
      settled_us_{steady_us() + settling_us} {
  demand_member(name_, address);
  const auto on_news = [this](const beat_news& news) {
    const std::lock_guard guard{mail_mutex_};
    mail_.news[news.link - 1] = news;
    bell_.ring();
  };
  const auto on_stranger = [this](std::span<const unsigned char> datagram) {
    const std::lock_guard guard{mail_mutex_};
    if (datagram.size() != beat_bytes || mail_.stranger_count == mail_.strangers.size())
      return;
    std::ranges::copy(datagram, mail_.strangers[mail_.stranger_count++].begin());
    bell_.ring();
  };
  const auto own = *split_address(address);
  auto made = make_beat_thread({own.host, own.port, life_id_, on_news, on_stranger});
  demand(made.has_value(), made ? "" : made.fault());
  beats_ = std::move(made).value();
  thread_ = std::thread{&master_watch::run, this};
}

master_watch::~master_watch() {
  ends_ = true;
  bell_.ring();
  thread_.join();
}

void master_watch::add_peer(const std::string& name, const std::string& address) {
  demand_member(name, address);
  const std::lock_guard guard{mutex_};
  demand(name != name_ && std::ranges::count(peers_, name, &peer::name) == 0, name + " is in the group already");
  demand(address != address_ && std::ranges::count(peers_, address, &peer::address) == 0, address + " is taken");
  demand(address.starts_with('[') == address_.starts_with('['), "a group is all of IPv4, or all of IPv6");
  demand(peers_.size() < peers_max, "a group has 15 members at most");
  peers_.push_back({name, address, {secret_, name_, life_id_, name}});
  settled_us_ = steady_us() + settling_us;
}

void master_watch::set_timeout(std::chrono::milliseconds least) {
  demand(least.count() > 0 && least <= silence::limit_max, "a timeout is from 1 to 1000 ms");
  beats_->wait_at_least(least);
}

void master_watch::update(std::uint64_t term, bool leads, bool has_quorum) {
  demand(term != 0 || !leads, "the first term that can be led is 1");
  const std::lock_guard guard{mutex_};
  role_.term = term;
  role_.leads = leads;
  role_.has_quorum = leads && has_quorum;
  look();
  bell_.ring();
}

void master_watch::call(on_change wanted) {
  const std::lock_guard guard{mutex_};
  on_change_ = std::move(wanted);
  told_.reset();
  bell_.ring();
}

master_sight master_watch::sight() {
  const std::lock_guard guard{mutex_};
  return look();
}

std::uint32_t master_watch::timeout_us() {
  auto longest = beats_->figures().least_us;
  for (std::size_t place = 0; place < peers_max; ++place)
    if (const auto news = news_of(place); news.has_heard)
      longest = std::max(longest, news.limit_us);
  return longest;
}

beat_news master_watch::news_of(std::size_t place) {
  const std::lock_guard guard{mail_mutex_};
  return mail_.news[place];
}

/// And tells the others whom this one misses.
master_sight master_watch::look() {
  std::vector<voice> group{{name_, true, role_}};
  for (std::size_t place = 0; place < peers_.size(); ++place) {
    const auto news = news_of(place);
    group.push_back({peers_[place].name, news.has_heard && !news.is_silent, news.role});
  }
  auto& own = group.front().role;
  latest_term_ = std::max(latest_term_, look_for_master(group).term);
  if (own.term < latest_term_)
    own = {.term = latest_term_, .is_voter = true};
  if (!look_for_master(group).is_online && steady_us() >= settled_us_)
    own.suspects = std::max<std::uint64_t>(latest_term_, 1);
  beats_->say(own);
  return look_for_master(group);
}

void master_watch::meet(std::span<const unsigned char> datagram) {
  for (std::size_t place = 0; place < peers_.size(); ++place) {
    auto& one = peers_[place];
    const auto heard = one.hello.hear(datagram);
    if (heard.answer)
      beats_->send(one.address, *heard.answer);
    if (heard.is_new_life) {
      beats_->end(place + 1);
      beats_->begin({place + 1, one.hello.life_id(), one.address, one.hello.key()});
    }
  }
}

void master_watch::run() {
  for (std::uint64_t ask_us = 0; !ends_; static_cast<void>(bell_.wait(ask_us))) {
    std::unique_lock mail_guard{mail_mutex_};
    const auto came = mail_;
    mail_.stranger_count = 0;
    mail_guard.unlock();
    std::unique_lock guard{mutex_};
    for (const auto& each : std::span{came.strangers}.first(came.stranger_count))
      meet(each);
    if (steady_us() >= ask_us) {
      ask_us = steady_us() + ask_every_us;
      for (std::size_t place = 0; place < peers_.size(); ++place)
        if (!came.news[place].has_heard || came.news[place].is_silent)
          beats_->send(peers_[place].address, peers_[place].hello.question());
    }
    const auto seen = look();
    const std::pair is_now{seen.is_online, seen.should_take_over};
    const auto tell = std::exchange(told_, is_now) == is_now ? nullptr : on_change_;
    guard.unlock();
    if (tell)
      tell(seen);
  }
}

} // namespace cafnode::cluster
