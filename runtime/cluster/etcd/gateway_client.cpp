#include "runtime/cluster/etcd/gateway_client.hpp"

#include "runtime/cluster/etcd/gateway_json.hpp"
#include "runtime/net/endpoint_text.hpp"
#include "runtime/net/http_pool.hpp"
#include "runtime/net/http_stream.hpp"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

#include <atomic>
#include <map>
#include <pthread.h>
#include <thread>

namespace cafnode::cluster::etcd_gateway {

namespace {

namespace etcd = consensus::etcd;

constexpr std::size_t answer_bytes_max = std::size_t{32} << 20U;
constexpr std::chrono::seconds login_timeout_min{2};
constexpr std::chrono::seconds login_timeout_max{16}; // a busy etcd goes on with logins that were given up
constexpr std::chrono::seconds login_pause{1};        // after a refusal: each try costs etcd 100 ms of a core
constexpr std::chrono::minutes token_lifetime{2};     // etcd's is five by default
constexpr std::chrono::seconds silent_token_max{5};   // a restored etcd leaves a token from before without an answer
constexpr std::chrono::seconds watch_dial_timeout{1};

constexpr std::chrono::seconds tls_read_every{2}; // at most

/// A member has restarted, a user or a role has changed, or users were switched on. That refuses nobody.
bool asks_for_login(const etcd::failure& why) {
  return why.says("invalid auth token") || why.says("revision of auth store is old") || why.says("user name is empty");
}

class gateway_client final : public etcd::client {
public:
  explicit gateway_client(client_options options) : options_{std::move(options)}, thread_{[this] { io_.run(); }} {
    pthread_setname_np(thread_.native_handle(), "etcd");
  }

  gateway_client(const gateway_client&) = delete;
  gateway_client& operator=(const gateway_client&) = delete;

  ~gateway_client() override {
    io_.stop();
    thread_.join();
  }

  void transact(etcd::transaction wanted, base::duration timeout, std::function<void(etcd::outcome)> done) override {
    send(transaction_json(wanted), timeout, std::move(done), !options_.username.empty());
  }

  void watch(etcd::watch_request wanted) override {
    when_logged_in([this, wanted = std::move(wanted)](const auto& refused) {
      refused ? wanted.on_end(*refused) : begin_watch(wanted);
    });
  }

  [[nodiscard]] std::string endpoint() const override { return url_of(options_.endpoints[current_]); }

private:
  using next_step = std::function<void(const std::optional<etcd::failure>& refused)>;
  template<class Value>
  using answer = base::result<Value, etcd::failure>;

  /// What etcd has refused for its token was not carried out, so it is sent once more after a login.
  void send(std::string body, base::duration timeout, std::function<void(etcd::outcome)> done, bool may_repeat) {
    when_logged_in([this, body = std::move(body), timeout, done = std::move(done), may_repeat](const auto& refused) {
      if (refused)
        return done(base::failure{*refused});
      post<etcd::reply>("/v3/kv/txn", body, timeout, read_transaction,
                        [this, again = may_repeat ? body : "", timeout, done](etcd::outcome said) {
                          if (!said && !again.empty() && asks_for_login(said.fault()))
                            return send(again, timeout, done, false);
                          done(std::move(said));
                        });
    });
  }

  void when_logged_in(next_step then) {
    boost::asio::post(io_, [this, then = std::move(then)]() mutable {
      if (!options_.username.empty() && !is_logging_in_ && base::clock::now() >= login_due_)
        log_in(options_.read_password ? options_.read_password() : base::secret{});
      if (options_.username.empty() || is_admitted_)
        then(std::nullopt);
      else if (is_logging_in_)
        awaiting_login_.push_back(std::move(then));
      else
        then(login_failure_);
    });
  }

  /// The file may have a new password before etcd does. Until then, the one that has worked is used.
  void log_in(const base::secret& newer) {
    is_logging_in_ = true;
    const auto tried = newer.empty() ? password_ : newer;
    post<std::string>("/v3/auth/authenticate", login_json(options_.username, tried.reveal()), login_timeout_,
                      read_token, [this, tried](answer<std::string> token) {
                        if (!token && token.fault().says("authentication failed") &&
                            tried.reveal() != password_.reveal())
                          return log_in({});
                        if (token)
                          password_ = tried;
                        const bool needs_none = !token && token.fault().says("authentication is not enabled");
                        take_token(needs_none ? answer<std::string>{std::string{}} : std::move(token));
                      });
  }

  void take_token(answer<std::string> token) {
    is_logging_in_ = false;
    login_timeout_ = token ? login_timeout_min : std::min(2 * login_timeout_, login_timeout_max);
    const bool is_refused = !token && token.fault().is == etcd::failure::kind::denied;
    login_due_ = base::clock::now() + (token ? token_lifetime : is_refused ? login_pause : std::chrono::seconds{0});
    login_failure_ = token ? std::nullopt : std::optional{token.fault()};
    if (token) {
      token_ = base::secret{std::move(token).value()};
      logged_in_at_ = base::clock::now();
      is_admitted_ = true;
      ++logins_;
    }
    for (const auto& each : std::exchange(awaiting_login_, {}))
      each(login_failure_);
  }

  [[nodiscard]] std::pair<net::http_ask_options, net::http_question> request(const char* target, std::string body,
                                                                             base::duration timeout) const {
    net::http_ask_options where{options_.endpoints[current_], answer_bytes_max, {}};
    if (where.where.tls && newer_tls_)
      where.where.tls = newer_tls_;
    where.where.deadline = std::chrono::ceil<std::chrono::milliseconds>(timeout);
    // With this header a member without a leader says so, instead of staying silent.
    net::http_question question{
        "POST", target, {{"Content-Type", "application/json"}, {"Grpc-Metadata-hasleader", "true"}}, std::move(body)};
    if (!token_.empty() && !question.target.starts_with("/v3/auth"))
      question.headers.emplace_back("Authorization", token_.reveal());
    return {std::move(where), std::move(question)};
  }

  template<class Value>
  void post(const char* target, std::string body, base::duration timeout, answer<Value> (*read)(int, std::string_view),
            std::function<void(answer<Value>)> done) {
    auto [where, question] = request(target, std::move(body), timeout);
    const auto number = ++last_request_;
    requests_[number] = pool_.ask(
        std::move(where), std::move(question),
        [this, number, read, member = current_.load(), login = std::is_same_v<Value, etcd::reply> ? logins_ : 0,
         done = std::move(done)](net::http_outcome said) {
          const auto finished = requests_.extract(number);
          auto result = said ? read(said.value().status, said.value().body) : base::failure{failure_of(said.fault())};
          if (!result)
            result = base::failure{note(result.fault(), member, login)};
          done(std::move(result));
        });
  }

  void begin_watch(const etcd::watch_request& wanted) {
    const auto [where, question] = request("/v3/watch", watch_json(wanted), watch_dial_timeout);
    const auto cancelled = std::make_shared<std::optional<etcd::failure>>();
    const auto on_line = [cancelled, take = wanted.on_events](std::string_view line) {
      auto events = read_watch_line(line);
      if (!events)
        *cancelled = events.fault();
      else if (!events.value().empty())
        take(std::move(events).value());
      return !*cancelled;
    };
    const auto on_end = [this, cancelled, ended = wanted.on_end, login = logins_,
                         member = current_.load()](const net::http_outcome& said) {
      const auto why =
          cancelled->value_or(said ? read_error(said.value().status, said.value().body) : failure_of(said.fault()));
      ended(note(why, member, login));
    };
    watch_ = net::stream_http(io_, where, question, {on_line, on_end});
  }

  static etcd::failure failure_of(const net::http_failure& why) {
    return {etcd::failure::kind::unreachable, why.detail};
  }

  /// Of several requests that fail at one member, only the first moves on to the next. Gives the failure to report.
  /// `login` is the number of the one under which the request was made; 0: none.
  [[nodiscard]] etcd::failure note(const etcd::failure& why, std::size_t member, std::uint64_t login) {
    auto reported = why;
    const bool is_outdated = login != 0 && asks_for_login(why);
    if (is_outdated)
      reported.is = etcd::failure::kind::unreachable;
    if (options_.read_tls && options_.endpoints[member].tls &&
        (why.says("CommonName") || why.is == etcd::failure::kind::unreachable) && base::clock::now() >= tls_read_due_) {
      tls_read_due_ = base::clock::now() + tls_read_every;
      if (auto read = options_.read_tls())
        newer_tls_ = std::move(read);
    }
    if (why.is == etcd::failure::kind::unreachable && member == current_)
      current_ = (member + 1) % options_.endpoints.size();
    if (why.is == etcd::failure::kind::unreachable && !token_.empty())
      login_due_ = std::min(login_due_, logged_in_at_ + silent_token_max);
    if (why.is == etcd::failure::kind::denied && is_admitted_ && login == logins_) {
      is_admitted_ = false;
      token_ = {};
      login_failure_ = reported;
      login_due_ = std::min(login_due_, is_outdated ? logged_in_at_ : logged_in_at_ + login_pause);
    }
    return reported;
  }

  const client_options options_;
  std::atomic<std::size_t> current_{0};
  boost::asio::io_context io_{1};
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> keep_open_{io_.get_executor()};
  net::http_pool pool_{io_};
  std::uint64_t last_request_ = 0;
  std::map<std::uint64_t, std::unique_ptr<net::http_ask>> requests_;
  std::unique_ptr<net::http_ask> watch_;
  std::shared_ptr<const net::tls_context> newer_tls_; // null: that of the options
  base::time_point tls_read_due_{};
  base::secret password_ = options_.password; // that has last worked
  base::secret token_;
  std::uint64_t logins_ = 0;
  bool is_admitted_ = false; // by the token, or since etcd asks for none
  bool is_logging_in_ = false;
  std::chrono::seconds login_timeout_ = login_timeout_min;
  base::time_point logged_in_at_{};
  base::time_point login_due_{};
  std::optional<etcd::failure> login_failure_;
  std::vector<next_step> awaiting_login_; // for `login_timeout_` at most
  std::thread thread_;                    // last: it uses all of the above
};

} // namespace

std::string url_of(const net::dial_options& endpoint) {
  return (endpoint.tls ? "https://" : "http://") + net::target_text(endpoint);
}

std::unique_ptr<etcd::client> make_client(client_options options) {
  return std::make_unique<gateway_client>(std::move(options));
}

} // namespace cafnode::cluster::etcd_gateway
