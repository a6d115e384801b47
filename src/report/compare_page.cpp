// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "base/text.hpp"
#include "explain/capacity.hpp"
#include "report/cluster_report.hpp"
#include "report/explain_words.hpp"
#include "report/render/document_text.hpp"

namespace tightfit {
namespace {

// The style of pages, and a script that makes tables sortable. Pages are readable without the
// script.

constexpr std::string_view kPageStyle = R"(
:root { color-scheme: light dark; --page: #fff; --ink: #1b2126; --soft: #55606a; --line: #d5dbe0;
  --good: #0b6b3a; --bad: #b3261e; --accent: #0b57a4;
  --f1: #dbe9f6; --f2: #a6cbe8; --f3: #5ba3d0; --f4: #2572b4; --f5: #08408a; }
@media (prefers-color-scheme: dark) { :root { --page: #14181c; --ink: #e6eaee; --soft: #a3aeb8;
  --line: #38424b; --good: #6fd19b; --bad: #ff9a90; --accent: #8cc4f8;
  --f1: #17354f; --f2: #1f5480; --f3: #2f7ab3; --f4: #62a8df; --f5: #b4dbfb; } }
* { box-sizing: border-box; }
body { margin: 0 auto; padding: 1.5rem; max-width: 76rem; background: var(--page); color: var(--ink);
  font: 1rem/1.5 system-ui, sans-serif; }
h1 { margin: 0 0 .5rem; font-size: 1.6rem; line-height: 1.3; font-weight: 650; max-width: 50rem; }
h2 { margin: 2.5rem 0 .5rem; font-size: 1.15rem; }
p { margin: .4rem 0; max-width: 50rem; }
.soft, figcaption, caption { color: var(--soft); }
.scroll { overflow-x: auto; }
table { border-collapse: collapse; font-variant-numeric: tabular-nums; }
caption { text-align: left; padding-bottom: .4rem; }
th, td { padding: .3rem 1.2rem .3rem 0; text-align: left; vertical-align: top;
  border-bottom: 1px solid var(--line); }
th { font-weight: 600; }
td.n, th.n { text-align: right; white-space: nowrap; }
.less, .more { font-size: .85em; color: var(--soft); }
.good { color: var(--good); } .bad { color: var(--bad); }
th button { all: unset; cursor: pointer; }
th button:hover { text-decoration: underline; }
th button:focus-visible, summary:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
th[aria-sort=ascending] button::after { content: " \2191"; }
th[aria-sort=descending] button::after { content: " \2193"; }
.figures { display: grid; gap: 1.5rem; align-items: end; grid-template-columns: repeat(auto-fit, minmax(17rem, 1fr)); }
figure { margin: 0; min-width: 0; }
figcaption { margin-bottom: .5rem; }
figcaption b { color: var(--ink); }
svg { display: block; width: 100%; height: auto; }
svg text { fill: var(--soft); font: 11px system-ui, sans-serif; }
.pool { margin: .5rem 0 .15rem; font-size: .8rem; color: var(--soft); }
.f0 { fill: none; stroke: var(--soft); stroke-opacity: .55; }
.dense .f0 { stroke-opacity: .15; }
.f1 { fill: var(--f1); } .f2 { fill: var(--f2); } .f3 { fill: var(--f3); }
.f4 { fill: var(--f4); } .f5 { fill: var(--f5); }
.legend { display: flex; flex-wrap: wrap; gap: .3rem 1.2rem; margin: .5rem 0 1rem; padding: 0;
  list-style: none; font-size: .85rem; color: var(--soft); }
.legend svg { display: inline-block; width: .9rem; height: .9rem; vertical-align: -.1rem; margin-right: .35rem; }
summary { cursor: pointer; margin: 2rem 0 .5rem; font-weight: 600; }
#tip { position: fixed; pointer-events: none; padding: .25rem .6rem; border-radius: .3rem;
  background: var(--ink); color: var(--page); font-size: .85rem; }
.why { min-width: 15rem; }
@media (max-width: 40rem) { table { font-size: .85rem; } th, td { padding-right: .6rem; }
  .less { display: block; } }
@media print { body { max-width: none; padding: 0; } figure, tr { break-inside: avoid; } #tip { display: none; } }
)";

constexpr std::string_view kPageScript = R"(
const value = (row, column) => row.cells[column].dataset.v ?? row.cells[column].textContent;
for (const table of document.querySelectorAll("table.sortable")) {
  const body = table.tBodies[0];
  table.querySelectorAll("thead th").forEach((head, column) => {
    const button = document.createElement("button");
    button.type = "button";
    button.append(...head.childNodes);
    head.append(button);
    button.addEventListener("click", () => {
      const down = head.ariaSort !== "descending" && (head.classList.contains("n") || head.ariaSort);
      table.querySelectorAll("thead th").forEach((other) => other.removeAttribute("aria-sort"));
      head.setAttribute("aria-sort", down ? "descending" : "ascending");
      const order = new Intl.Collator(undefined, { numeric: true });
      const rows = [...body.rows].map((row) => [value(row, column), row]);
      rows.sort(([a], [b]) => (down ? order.compare(b, a) : order.compare(a, b)));
      body.append(...rows.map(([, row]) => row));
    });
  });
}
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
)";

using schedule::NodeId;

std::string page_text(const std::string& text) { return xml_text(visible_text(text)); }

std::string element(const std::string& tag, const std::string& text) {
  return "<" + tag + ">" + page_text(text) + "</" + tag.substr(0, tag.find(' ')) + ">";
}

std::string number_cell(const std::string& text) {
  return "<td class=n>" + page_text(text) + "</td>";
}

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

// What differs between the pages of commands.
struct PageText {
  std::string title;
  std::vector<std::string> verdicts;  // the first one is the heading
  std::string context;
};

// kube-scheduler's defaults have no name.
std::string name_of(const ComparedConfiguration& compared) {
  return compared.name.empty() ? "Then" : compared.name;
}

class Page {
 public:
  Page(const Measurer& measurer, const Comparison& comparison)
      : measurer_(measurer), comparison_(comparison) {
    find_pools();
    pictures_.push_back({"Now", measurer.fill(nodes_now(measurer.scene())), {}});
    for (const ComparedConfiguration& compared : comparison.configurations) {
      pictures_.push_back(
          {name_of(compared), measurer.fill(compared.first.nodes), tie_width(compared.first)});
    }
  }

  Answer text(const PageText& words) {
    Answer page = Answer::of(Lines{page_head(words.title)});
    for (std::size_t i = 0; i < words.verdicts.size(); ++i) {
      out_ += element(i == 0 ? "h1" : "p", words.verdicts[i]) + "\n";
    }
    out_ += element("p class=soft", words.context) + "\n";
    add_measures();
    add_pictures();
    add_refused();
    add_preempted();
    add_nodes();
    page.put(out_ + "</main>\n<script>" + std::string(kPageScript) +
             "</script>\n</body>\n</html>\n");
    return page;
  }

 private:
  void find_pools() {
    constexpr std::size_t kMostPools = 12;
    std::map<std::string, std::vector<NodeId>> pools;
    std::vector<NodeId> all;
    for (NodeId node = 0; node < measurer_.scene().node_count(); ++node) {
      const SnapshotNode& object = measurer_.scene().node(node);
      std::string type(label_value(object, "node.kubernetes.io/instance-type"));
      pools[std::move(type)].push_back(node);
      all.push_back(node);
    }
    if (pools.size() > kMostPools) pools = {{"", std::move(all)}};
    for (auto& [name, nodes] : pools) pools_.push_back({name, std::move(nodes)});
  }

  void add_measures() {
    out_ +=
        "<h2 id=numbers>Side by side</h2>\n<div class=scroll tabindex=0 role=region "
        "aria-labelledby=numbers><table>\n<thead><tr><td></td><th class=n scope=col>Now</th>";
    for (const ComparedConfiguration& compared : comparison_.configurations) {
      out_ += element("th class=n scope=col", name_of(compared));
    }
    out_ += "</tr></thead>\n<tbody>\n";
    const std::vector<Measure>& measures = measurer_.measures();
    for (std::size_t i = 0; i < measures.size(); ++i) {
      const auto text = [&](std::int64_t value) {
        return measure_text(measures[i], value, OutputFormat::kTable);
      };
      out_ += "<tr>" + element("th scope=row", measures[i].title) +
              number_cell(text(comparison_.baseline[i]));
      for (const ComparedConfiguration& compared : comparison_.configurations) {
        const std::int64_t lowest = compared.lowest(i);
        const std::int64_t highest = compared.highest(i);
        out_ += "<td class=n>" + page_text(text(compared.median(i)));
        if (lowest != highest) {
          out_ += element("span class=less", " (" + text(lowest) + "–" + text(highest) + ")");
        }
        out_ += "</td>";
      }
      out_ += "</tr>\n";
    }
    out_ += "</tbody></table></div>\n";
    const std::string note = price_note(measurer_, comparison_);
    if (!note.empty()) out_ += element("p class=soft", note) + "\n";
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
    out_ += "<svg role=img aria-label=\"" + page_text(label) + "\" viewBox=\"0 0 " +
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
    out_ += "</div>\n";
  }

  void add_refused() {
    std::string rows;
    for (const ComparedConfiguration& compared : comparison_.configurations) {
      for (const Refused& refused : compared.first.refused) {
        const SnapshotPod& pod = *measurer_.scene().pods()[refused.pods.front()].source;
        rows += "<tr>" + element("td", name_of(compared)) +
                number_cell(std::to_string(refused.pods.size())) + element("td", pod_title(pod)) +
                element("td class=why", refused.message) + "</tr>\n";
      }
    }
    out_ += "<h2 id=waiting>Pods without a node</h2>\n";
    if (rows.empty()) {
      out_ += "<p>None: all pods have a node.</p>\n";
      return;
    }
    out_ +=
        "<div class=scroll tabindex=0 role=region aria-labelledby=waiting><table "
        "class=sortable>\n<thead><tr><th scope=col>Configuration</th><th class=n "
        "scope=col>Pods</th><th scope=col>For example</th><th scope=col>Why</th></tr></thead>\n"
        "<tbody>\n" +
        rows + "</tbody></table></div>\n";
  }

  void add_preempted() {
    constexpr std::size_t kRows = 1000;
    std::string rows;
    std::size_t count = 0;
    for (const ComparedConfiguration& compared : comparison_.configurations) {
      for (const Preempted& preempted : compared.first.preempted) {
        if (++count > kRows) continue;
        const auto title = [&](std::size_t pod) {
          return element("td", pod_title(*measurer_.scene().pods()[pod].source));
        };
        rows += "<tr>" + element("td", name_of(compared)) + title(preempted.pod) +
                element("td", measurer_.scene().node(preempted.node).name) + title(preempted.by) +
                "</tr>\n";
      }
    }
    if (rows.empty()) return;
    out_ +=
        "<h2 id=preempted>Preempted pods</h2>\n<div class=scroll tabindex=0 role=region "
        "aria-labelledby=preempted><table class=sortable>\n<thead><tr><th "
        "scope=col>Configuration</th><th scope=col>Pod</th><th scope=col>From</th><th "
        "scope=col>For</th></tr></thead>\n<tbody>\n" +
        rows + "</tbody></table></div>\n";
    if (count > kRows) out_ += element("p", std::to_string(count - kRows) + " more") + "\n";
  }

  void add_nodes() {
    out_ +=
        "<details><summary>All nodes</summary>\n<div class=scroll tabindex=0 role=region "
        "aria-label=\"All nodes\"><table class=sortable id=nodes>\n<thead><tr><th "
        "scope=col>Node</th><th scope=col>Type</th>";
    for (const Picture& picture : pictures_) {
      out_ += element("th class=n scope=col", picture.name + ": cpu") +
              element("th class=n scope=col", "memory");
    }
    out_ += "</tr></thead>\n<tbody>\n";
    for (const Pool& pool : pools_) {
      for (const NodeId node : pool.nodes) {
        const SnapshotNode& object = measurer_.scene().node(node);
        out_ += "<tr>" + element("td", object.name) +
                element("td", std::string(label_value(object, "node.kubernetes.io/instance-type")));
        for (const Picture& picture : pictures_) {
          for (const std::int64_t percent : picture.nodes[node].percent) {
            out_ += "<td class=n>" + std::to_string(percent) + "%</td>";
          }
        }
        out_ += "</tr>\n";
      }
    }
    out_ += "</tbody></table></div></details>\n";
  }

  const Measurer& measurer_;
  const Comparison& comparison_;
  std::vector<Pool> pools_;
  std::vector<Picture> pictures_;
  std::string out_;
};

}  // namespace

std::string page_head(const std::string& title, std::string_view style) {
  return "<!doctype html>\n<html lang=en>\n<meta charset=utf-8>\n"
         "<meta name=viewport content=\"width=device-width, initial-scale=1\">\n" +
         element("title", title) + "\n<style>" + std::string(kPageStyle) + std::string(style) +
         "</style>\n<body>\n<main>\n";
}

Answer comparison_page(const Measurer& measurer, const Comparison& comparison,
                       const StudyListing& listing) {
  std::string names;
  for (const ComparedConfiguration& compared : comparison.configurations) {
    names += (names.empty() ? "" : ", ") + compared.name;
  }
  PageText words{"tightfit compare: " + names, comparison_verdicts(measurer, comparison), ""};
  const Scene& scene = measurer.scene();
  words.context = counted(static_cast<std::int64_t>(scene.asked_count()), "pod") +
                  " placed again on " +
                  counted(static_cast<std::int64_t>(scene.node_count()), "node") +
                  " by the rules of " + std::string(semantics_name(listing.semantics)) + ".";
  const std::size_t orders = comparison.configurations.front().runs.size();
  if (orders > 1) {
    words.context += " They came in " + std::to_string(orders) +
                     " orders: numbers are medians, with the range in brackets.";
  }
  words.context += not_considered_text(listing.not_considered);
  return Page(measurer, comparison).text(words);
}

Answer simulation_page(const Measurer& measurer, const Comparison& comparison,
                       const StudyListing& listing) {
  return Page(measurer, comparison)
      .text({"tightfit simulate",
             {simulation_headline(measurer, comparison, listing.not_considered)},
             "By the rules of " + std::string(semantics_name(listing.semantics)) + "."});
}

}  // namespace tightfit
