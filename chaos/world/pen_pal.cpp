#include "chaos/world/pen_pal.hpp"

#include "runtime/base/record_codec.hpp"
#include "runtime/cluster/links/parcel.hpp"
#include "runtime/cluster/remote_name.hpp"

#include <map>

namespace cafnode::chaos {

namespace {

class pen_pal final : public process::process_base {
public:
  pen_pal(caf::actor_config& config, const cluster::member& self, const std::vector<std::string>& nodes,
          letter_function on_letter)
      : process_base{config, "pen_pal"}, on_letter_{std::move(on_letter)} {
    base::record_writer{letter_.bytes}(self.node, self.life.id);
    for (const auto& each : nodes)
      if (each != self.node)
        pals_.try_emplace(each);
  }

private:
  struct pal {
    caf::actor handle;
    bool is_sought = false;
  };

  caf::behavior behave() override {
    write();
    return {[this](const cluster::parcel& letter) {
      std::string from;
      std::uint64_t life_id = 0;
      base::record_reader{letter.bytes}(from, life_id);
      on_letter_(std::move(from), life_id);
    }};
  }

  void write() {
    for (auto& [node, one] : pals_)
      if (std::exchange(one.is_sought, true))
        process::tell(*this, one.handle, letter_);
      else
        seek(node, one);
    timer_ = after(std::chrono::milliseconds{333}, [this] { write(); });
  }

  void seek(const std::string& node, pal& one) {
    const auto lose = [&one](const caf::error&) { one = {}; };
    cluster::find_process(
        *this, {node, 0, label()}, [this, &one, lose](const auto& found) { watch(one.handle = found.handle, lose); },
        lose);
  }

  letter_function on_letter_;
  cluster::parcel letter_{cluster::parcel_schema::user};
  std::map<std::string, pal> pals_;
  process::timer timer_;
};

} // namespace

void start_pen_pal(virtual_time::virtual_world& world, const cluster::member& self,
                   const std::vector<std::string>& nodes, letter_function on_letter) {
  static_cast<void>(world.spawn<pen_pal>(self, nodes, std::move(on_letter)));
}

} // namespace cafnode::chaos
