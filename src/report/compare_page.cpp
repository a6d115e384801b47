// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "explain/capacity.hpp"
#include "report/cluster_report.hpp"
#include "report/explain_words.hpp"
#include "report/render/page.hpp"

namespace tightfit {
namespace {

// Names the node under the pointer, by the table of all nodes.
constexpr char kMapScript[] = R"(<script>
const nodes = [...document.querySelectorAll("details tbody tr")];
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

using schedule::NodeId;

// Nodes of one instance type, which are drawn together.
struct Pool {
  std::string name;
  std::vector<NodeId> nodes;
};

// One placement of all pods.
struct Picture {
  std::string name;
  std::vector<NodeFill> nodes;
  TieWidth ties;
};

class Page {
 public:
  explicit Page(const StudyView& study) : study_(study) {
    find_pools();
    pictures_.push_back({"Now", study.fill_now, {}});
    for (std::size_t i = 0; i < study.outcomes.size(); ++i) {
      const std::string& name = study.comparison.configurations[i].name;
      pictures_.push_back(
          {name.empty() ? "Then" : name, study.outcomes[i]->fill, study.outcomes[i]->ties});
    }
  }

  // `title`, `verdicts` and `context` differ between commands.
  Answer answer(std::string title, const std::vector<std::string>& verdicts, std::string context) {
    page_.title = std::move(title);
    for (const std::string& verdict : verdicts) page_.say(verdict);
    page_.add(Paragraph{std::move(context), Tone::kAside});
    page_.add(Heading{"Side by side"});
    add_compared_measures(study_, price_note(measurer_, study_.comparison), page_);
    add_pictures();
    for (std::size_t i = 0; i < study_.outcomes.size(); ++i) {
      add_waiting(study_, i, page_);
      add_preempted(study_, i, page_);
    }
    add_nodes();
    return std::move(page_);
  }

 private:
  void find_pools() {
    constexpr std::size_t kMostPools = 12;
    std::map<std::string, std::vector<NodeId>> pools;
    std::vector<NodeId> all;
    for (NodeId node = 0; node < measurer_.scene().node_count(); ++node) {
      const SnapshotNode& object = measurer_.scene().node(node);
      std::string type(value_at(object.labels, "node.kubernetes.io/instance-type"));
      pools[std::move(type)].push_back(node);
      all.push_back(node);
    }
    if (pools.size() > kMostPools) pools = {{"", std::move(all)}};
    for (auto& [name, nodes] : pools) pools_.push_back({name, std::move(nodes)});
  }

  void add_map(const Picture& picture, std::size_t number, const Pool& pool, std::size_t first) {
    constexpr std::size_t kWidth = 480;
    const std::size_t all = picture.nodes.size();
    const std::size_t step = all <= 60 ? 32 : all <= 600 ? 16 : all <= 2'000 ? 10 : 6;
    const std::size_t size = step - (step > 10 ? 3 : 1);
    const std::size_t row = kWidth / step;
    const std::size_t rows = (pool.nodes.size() + row - 1) / row;
    std::array<std::string, NodeFill::kBands> paths;
    for (std::size_t i = 0; i < pool.nodes.size(); ++i) {
      const std::size_t at = picture.nodes[pool.nodes[i]].band();
      // Half of an empty node's outline is outside its path.
      const std::string offset = at == 0 ? ".5" : "";
      const std::size_t edge = at == 0 ? size - 1 : size;
      const std::string side = std::to_string(edge);
      paths[at] += "M" + std::to_string(i % row * step) + offset + " " +
                   std::to_string(i / row * step) + offset + "h" + side + "v" + side + "h-" + side +
                   "z";
    }
    if (!pool.name.empty()) {
      out_ += element("div class=pool", pool.name + " (" + std::to_string(pool.nodes.size()) + ")");
    }
    // So many outlines of unused nodes would outshine the others.
    const std::string classes = step > 10 ? "map" : "\"map dense\"";
    out_ += "<svg class=" + classes + " aria-hidden=true viewBox=\"0 0 " + std::to_string(kWidth) +
            " " + std::to_string(rows * step) + "\" data-first=" + std::to_string(first) +
            " data-count=" + std::to_string(pool.nodes.size()) +
            " data-row=" + std::to_string(row) + " data-step=" + std::to_string(step) +
            " data-column=" + std::to_string(2 + 2 * number) + ">";
    for (std::size_t i = 0; i < paths.size(); ++i) {
      if (!paths[i].empty())
        out_ += "<path class=f" + std::to_string(i) + " d=\"" + paths[i] + "\"/>";
    }
    out_ += "</svg>\n";
  }

  // Draws how many nodes are how full.
  void add_histogram(const Picture& picture) {
    constexpr std::size_t kWidth = 336;  // its text is to be read
    constexpr std::size_t kHeight = 50;
    const auto counts = histogram(picture.nodes);
    const std::int64_t most =
        std::max<std::int64_t>(1, *std::max_element(counts.begin(), counts.end()));
    const std::size_t step = kWidth / counts.size();
    std::string label = "Nodes by how full they are.";
    std::string bars;
    for (std::size_t i = 0; i < counts.size(); ++i) {
      const auto height = static_cast<std::size_t>(counts[i] * std::int64_t{kHeight} / most);
      const std::string x = std::to_string(i * step + step / 2);
      bars += "<rect class=f" + std::to_string(i) + " x=" + std::to_string(i * step + 4) +
              " y=" + std::to_string(16 + kHeight - height) + " width=" + std::to_string(step - 8) +
              " height=" + std::to_string(height) + " />" + "<text text-anchor=middle x=" + x +
              " y=" + std::to_string(12 + kHeight - height) + ">" + std::to_string(counts[i]) +
              "</text><text text-anchor=middle x=" + x + " y=" + std::to_string(kHeight + 30) +
              ">" + band_name(i) + "</text>";
      label += " " + band_name(i) + ": " + std::to_string(counts[i]) + ".";
    }
    out_ += "<svg role=img aria-label=\"" + xml_text(label) + "\" viewBox=\"0 0 " +
            std::to_string(kWidth) + " " + std::to_string(kHeight + 34) + "\">" + bars + "</svg>\n";
  }

  void add_pictures() {
    out_ +=
        "<h2>Nodes</h2>\n<p>A square is a node, at the same place in each picture. Its colour "
        "shows how much of its cpu or memory is requested, whichever is more.</p>\n<ul "
        "class=legend>";
    for (std::size_t i = 0; i < NodeFill::kBands; ++i) {
      out_ += "<li><svg aria-hidden=true viewBox=\"0 0 10 10\"><path class=f" + std::to_string(i) +
              " d=\"M.5 .5h9v9h-9z\"/></svg>" + band_name(i) + "</li>";
    }
    out_ += "</ul>\n<div class=figures>\n";
    for (std::size_t number = 0; number < pictures_.size(); ++number) {
      const Picture& picture = pictures_[number];
      const auto empty = std::count_if(picture.nodes.begin(), picture.nodes.end(),
                                       [](const NodeFill& node) { return !node.used; });
      const std::string ties = ties_text(picture.ties);
      out_ += "<figure><figcaption>" + element("b", picture.name) + ": " +
              std::to_string(static_cast<std::ptrdiff_t>(picture.nodes.size()) - empty) +
              " used, " + std::to_string(empty) + " empty." + (ties.empty() ? "" : " " + ties) +
              "</figcaption>\n";
      std::size_t first = 0;
      for (const Pool& pool : pools_) {
        add_map(picture, number, pool, first);
        first += pool.nodes.size();
      }
      add_histogram(picture);
      out_ += "</figure>\n";
    }
    page_.add(Markup{out_ + "</div>\n"});
  }

  void add_nodes() {
    std::vector<TableColumn> columns = {{"NODE"}, {"TYPE"}};
    for (const Picture& picture : pictures_) {
      columns.insert(columns.end(), {{picture.name + ": cpu", true}, {"memory", true}});
    }
    Table table(std::move(columns));
    for (const Pool& pool : pools_) {
      for (const NodeId node : pool.nodes) {
        const SnapshotNode& object = measurer_.scene().node(node);
        std::vector<Cell> row = {
            {object.name},
            {std::string(value_at(object.labels, "node.kubernetes.io/instance-type"))}};
        for (const Picture& picture : pictures_) {
          for (const std::int64_t percent : picture.nodes[node].percent)
            row.push_back({std::to_string(percent) + "%"});
        }
        table.add(std::move(row));
      }
    }
    page_.add(Markup{"<details><summary>All nodes</summary>\n"});
    page_.add(std::move(table));
    page_.add(Markup{std::string("</details>\n") + kMapScript});
  }

  const StudyView& study_;
  const Measurer& measurer_ = study_.measurer;
  std::vector<Pool> pools_;
  std::vector<Picture> pictures_;
  std::string out_;  // the pictures
  Answer page_;
};

}  // namespace

Answer placement_page(const StudyView& study) {
  const Measurer& measurer = study.measurer;
  const Comparison& comparison = study.comparison;
  const std::string rules(semantics_name(study.listing.semantics));
  if (!study.listing.compares) {
    return Page(study).answer("tightfit simulate", {simulation_headline(measurer, comparison)},
                              "By the rules of " + rules + ".");
  }
  std::string names;
  for (const ComparedConfiguration& compared : comparison.configurations) {
    names += (names.empty() ? "" : ", ") + compared.name;
  }

  const Scene& scene = measurer.scene();
  std::string context = counted(static_cast<std::int64_t>(scene.asked_count()), "pod") +
                        " placed again on " +
                        counted(static_cast<std::int64_t>(scene.node_count()), "node") +
                        " by the rules of " + rules + ".";
  const std::size_t orders = comparison.configurations.front().runs.size();
  if (orders > 1) {
    context += " They came in " + std::to_string(orders) +
               " orders: numbers are medians, with the range in brackets.";
  }
  return Page(study).answer("tightfit compare: " + names, comparison_verdicts(measurer, comparison),
                            context);
}

}  // namespace tightfit
