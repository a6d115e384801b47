// SPDX-License-Identifier: Apache-2.0
#include "report/node_map.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>

#include "cluster/predicates.hpp"
#include "kube/objects/autoscaler_names.hpp"
#include "report/cluster_report.hpp"
#include "report/render/page.hpp"

namespace tightfit {
namespace {

// Names the node under the pointer, by the table of all nodes.
constexpr char kMapScript[] = R"(<script>
const nodes = [...document.querySelectorAll("#nodes tbody tr")];
const tip = document.createElement("div");
tip.id = "tip";
tip.hidden = true;
document.body.append(tip);
for (const map of document.querySelectorAll("svg.map")) {
  const { first, count, row, step, column } = map.dataset;
  map.addEventListener("pointermove", (event) => {
    const box = map.getBoundingClientRect();
    const scale = map.viewBox.baseVal.width / box.width / step;
    const x = Math.floor((event.clientX - box.left) * scale);
    const place = Math.floor((event.clientY - box.top) * scale) * row + x;
    tip.hidden = x >= row || place >= count;
    if (tip.hidden) return;
    const cells = nodes[+first + place].cells;
    tip.textContent = `${cells[0].textContent}: cpu ${cells[+column].textContent}, memory ${cells[+column + 1].textContent}`;
    tip.style.left = Math.min(event.clientX + 12, innerWidth - tip.offsetWidth - 8) + "px";
    tip.style.top = event.clientY + 16 + "px";
  });
  map.addEventListener("pointerleave", () => (tip.hidden = true));
}
</script>
)";

// Nodes of one instance type or zone, which are drawn together.
struct Pool {
  std::string name;
  std::vector<std::size_t> nodes;
};

std::optional<NodeFill> fill_in(const MapPicture& picture, std::size_t node) {
  return node < picture.fill.size() ? picture.fill[node] : std::nullopt;
}

std::string legend_item(const std::string& css_class, std::string_view outline,
                        const std::string& name) {
  return fmt::format(
      R"(<li><svg aria-hidden=true viewBox="0 0 10 10"><path class={} d="{}"/></svg>{}</li>)",
      css_class, outline, xml_text(name));
}

class MapWriter {
 public:
  explicit MapWriter(const NodeMap& map) : map_(map) {
    constexpr std::size_t kMostPools = 12;
    std::map<std::string, std::vector<std::size_t>> pools;
    std::vector<std::size_t> all;
    for (std::size_t node = 0; node < map.nodes.size(); ++node) {
      pools[pool_of(node)].push_back(node);
      all.push_back(node);
    }
    if (pools.size() > kMostPools) pools = {{"", std::move(all)}};
    for (auto& [name, nodes] : pools) pools_.push_back({name, std::move(nodes)});
  }

  std::string pictures_html() {
    for (std::size_t number = 0; number < map_.pictures.size(); ++number) add_picture(number);
    std::string legend;
    for (std::size_t i = 0; i < NodeFill::kBands; ++i) {
      legend += legend_item(fmt::format("f{}", i), "M.5 .5h9v9h-9z", band_name(i));
    }
    if (std::ranges::any_of(map_.nodes, [](const NodeFill& each) { return each.gpus > 0; })) {
      legend += legend_item("gpu", "M.5 3h9v4h-9z", "GPUs in use") +
                legend_item("free", "M.5 3h9v4h-9z", "free GPUs");
    }
    if (has_gone_) legend += legend_item("gone", "M1 1l8 8m0 -8l-8 8", map_.gone);
    return fmt::format("<ul class=legend>{}</ul>\n<div class=figures>\n{}</div>\n", legend, out_);
  }

  Table table() const {
    std::vector<TableColumn> columns = {{"NODE"}, {map_.by_zone ? "ZONE" : "TYPE"}};
    for (const MapPicture& picture : map_.pictures) {
      columns.insert(columns.end(), {{picture.name + ": cpu", true}, {"memory", true}});
    }
    Table table(std::move(columns));
    for (const Pool& pool : pools_) {
      for (const std::size_t node : pool.nodes) {
        std::vector<Cell> row = {{map_.nodes[node].name}, {pool_of(node)}};
        for (const MapPicture& picture : map_.pictures) {
          const std::optional<NodeFill> fill = fill_in(picture, node);
          for (const std::size_t resource : {0U, 1U}) {
            row.push_back({fill ? fmt::format("{}%", fill->percent[resource]) : "-"});
          }
        }
        table.add(std::move(row));
      }
    }
    return table;
  }

 private:
  std::string pool_of(std::size_t node) const {
    return std::string(
        value_at(map_.nodes[node].source->labels, map_.by_zone ? kZoneLabel : kInstanceTypeLabel));
  }
  bool is_of_today(std::size_t node) const { return node < map_.pictures.front().fill.size(); }

  void add_picture(std::size_t number) {
    const MapPicture& picture = map_.pictures[number];
    std::vector<NodeFill> present;
    std::size_t gone = 0;
    std::size_t added = 0;
    for (std::size_t node = 0; node < map_.nodes.size(); ++node) {
      const std::optional<NodeFill> fill = fill_in(picture, node);
      if (fill) present.push_back(*fill);
      if (fill && !is_of_today(node)) ++added;
      if (!fill && is_of_today(node)) ++gone;
    }
    has_gone_ = has_gone_ || gone > 0;
    const auto used = std::ranges::count(present, true, &NodeFill::used);
    std::string caption = fmt::format("{} used, {} empty", used, std::ssize(present) - used);
    if (gone > 0) caption += fmt::format(", {} {}", gone, map_.gone);
    caption += added > 0 ? fmt::format(". New nodes: {}.", added) : ".";
    std::int64_t free = 0;
    std::int64_t whole = 0;
    for (const NodeFill& each : present) {
      free = saturating_add(free, each.gpus - each.used_gpus);
      whole += each.gpus > 0 && each.used_gpus == 0 ? 1 : 0;
    }
    if (free > 0) {
      caption += fmt::format(" Free GPUs: {}. Nodes with all GPUs free: {}.", free, whole);
    }
    if (!picture.remark.empty()) caption += " " + picture.remark;
    out_ += fmt::format("<figure><figcaption>{}: {}</figcaption>\n", element("b", picture.name),
                        xml_text(caption));
    std::size_t first = 0;
    for (const Pool& pool : pools_) {
      add_pool(number, pool, first);
      first += pool.nodes.size();
    }
    add_histogram(present);
    out_ += "</figure>\n";
  }

  void add_pool(std::size_t number, const Pool& pool, std::size_t first) {
    constexpr std::size_t kWidth = 480;
    const std::size_t all = map_.nodes.size();
    const std::size_t step = all <= 60 ? 32 : all <= 600 ? 16 : all <= 2'000 ? 10 : 6;
    const std::size_t size = step - (step > 10 ? 3 : 1);
    const std::size_t row = kWidth / step;
    const std::size_t rows = (pool.nodes.size() + row - 1) / row;
    std::array<std::string, NodeFill::kBands> paths;
    std::string crosses;
    std::string gpus;
    std::size_t present = 0;
    for (std::size_t i = 0; i < pool.nodes.size(); ++i) {
      const std::size_t x = i % row * step;
      const std::size_t y = i / row * step;
      if (const std::optional<NodeFill> fill = fill_in(map_.pictures[number], pool.nodes[i])) {
        const std::size_t band = fill->band();
        // Half of an empty node's outline is outside its path.
        paths[band] += fmt::format("M{0}{2} {1}{2}h{3}v{3}h-{3}z", x, y, band == 0 ? ".5" : "",
                                   band == 0 ? size - 1 : size);
        ++present;
        if (fill->gpus == 0) continue;
        gpus += fmt::format(
            R"(<path class=free d="M{0}.5 {1}.5h{2}v{3}h-{2}z"/><path class=gpu d="M{0}.5 {1}.5h{4}v{3}h-{4}z"/>)",
            x, y + size - size / 3 - 1, size - 1, size / 3,
            saturated(Int128{fill->used_gpus} * (size - 1) / fill->gpus));
      } else if (is_of_today(pool.nodes[i])) {
        const std::size_t inset = size / 5;
        crosses +=
            fmt::format("M{0} {1}l{2} {2}m0 -{2}l-{2} {2}", x + inset, y + inset, size - 2 * inset);
      }
    }
    if (!pool.name.empty()) {
      out_ += element("div class=pool", fmt::format("{} ({})", pool.name, present));
    }
    // So many outlines of unused nodes would outshine the others.
    out_ += fmt::format(
        "<svg class={} aria-hidden=true viewBox=\"0 0 {} {}\" data-first={} data-count={} "
        "data-row={} data-step={} data-column={}>",
        step > 10 ? "map" : "\"map dense\"", kWidth, rows * step, first, pool.nodes.size(), row,
        step, 2 + 2 * number);
    for (std::size_t i = 0; i < paths.size(); ++i) {
      if (!paths[i].empty()) out_ += fmt::format("<path class=f{} d=\"{}\"/>", i, paths[i]);
    }
    if (!crosses.empty()) out_ += fmt::format("<path class=gone d=\"{}\"/>", crosses);
    out_ += gpus + "</svg>\n";
  }

  // Draws how many nodes are how full.
  void add_histogram(const std::vector<NodeFill>& nodes) {
    constexpr std::size_t kWidth = 336;  // its text is to be read
    constexpr std::size_t kHeight = 50;
    const auto counts = histogram(nodes);
    const std::int64_t most =
        std::max<std::int64_t>(1, *std::max_element(counts.begin(), counts.end()));
    const std::size_t step = kWidth / counts.size();
    std::string label = "Nodes by how full they are.";
    std::string bars;
    for (std::size_t i = 0; i < counts.size(); ++i) {
      const auto height = static_cast<std::size_t>(counts[i] * std::int64_t{kHeight} / most);
      bars += fmt::format("<rect class=f{} x={} y={} width={} height={} />", i, i * step + 4,
                          16 + kHeight - height, step - 8, height);
      bars += fmt::format(
          "<text text-anchor=middle x={0} y={1}>{2}</text>"
          "<text text-anchor=middle x={0} y={3}>{4}</text>",
          i * step + step / 2, 12 + kHeight - height, counts[i], kHeight + 30, band_name(i));
      label += fmt::format(" {}: {}.", band_name(i), counts[i]);
    }
    out_ += "<svg class=histogram role=img aria-label=\"" + xml_text(label) + "\" viewBox=\"0 0 " +
            std::to_string(kWidth) + " " + std::to_string(kHeight + 34) + "\">" + bars + "</svg>\n";
  }

  const NodeMap& map_;
  std::vector<Pool> pools_;
  bool has_gone_ = false;
  std::string out_;  // the pictures
};

}  // namespace

void NodeMap::add(std::string name, const std::vector<NodeFill>& fill, std::string caption) {
  // Runs reuse the names of added nodes, also for another instance type or zone.
  std::map<std::pair<std::string, const SnapshotNode*>, std::size_t> places;
  for (std::size_t i = 0; i < nodes.size(); ++i) places[{nodes[i].name, nodes[i].source}] = i;
  pictures.push_back({std::move(name), {}, std::move(caption)});
  for (const NodeFill& node : fill) {
    const auto [place, is_new] = places.try_emplace({node.name, node.source}, nodes.size());
    if (is_new) nodes.push_back(node);
    pictures.back().fill.resize(nodes.size());
    pictures.back().fill[place->second] = node;
  }
}

void add_node_map(const NodeMap& map, Answer& out) {
  MapWriter writer(map);
  std::vector<Block>& picture = out.page.picture;
  picture.emplace_back(Heading{"Nodes"});
  picture.emplace_back(Markup{writer.pictures_html()});
  picture.emplace_back(
      Paragraph{"A square is a node, at the same place in each picture. Its colour shows how much "
                "of its cpu or memory is requested, whichever is more. " +
                    map.remark,
                Tone::kAside});
  out.add(Markup{"<details id=nodes><summary>All nodes</summary>\n"});
  out.add(writer.table());
  out.add(Markup{std::string("</details>\n") + kMapScript});
}

}  // namespace tightfit
