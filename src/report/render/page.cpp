// SPDX-License-Identifier: Apache-2.0
#include "report/render/page.hpp"

#include <fmt/format.h>

#include "base/text.hpp"

namespace tightfit {
namespace {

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
h1 { margin: .6rem 0 .5rem; font-size: 1.6rem; line-height: 1.3; font-weight: 650; max-width: 50rem; }
h2 { margin: 2.5rem 0 .5rem; font-size: 1.15rem; }
p { margin: .4rem 0; max-width: 50rem; }
.soft, figcaption, caption { color: var(--soft); }
.scroll { overflow-x: auto; }
table { border-collapse: collapse; font-variant-numeric: tabular-nums; }
caption { text-align: left; padding-bottom: .4rem; }
th, td { padding: .3rem 1.2rem .3rem 0; text-align: left; vertical-align: top;
  border-bottom: 1px solid var(--line); }
th { font-weight: 600; } thead th { font-size: .85em; }
td.n, th.n { text-align: right; white-space: nowrap; }
.good { color: var(--good); } .bad { color: var(--bad); } td.bad { font-weight: 700; }
.risk, [role=alert] { padding: .3rem 1rem; border-left: .3rem solid var(--bad);
  background: color-mix(in srgb, var(--bad) 9%, var(--page)); }
ul { margin: .4rem 0; padding-left: 1.2rem; max-width: 50rem; }
h1, p, li, .why { overflow-wrap: anywhere; }
.chart svg { min-width: 28rem; max-width: 60rem; }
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
svg.bars { max-width: 36rem; margin-bottom: 1rem; }
pre { max-width: 50rem; padding: .8rem 1rem; border: 1px solid var(--line); border-radius: .3rem;
  font-size: .85rem; overflow-x: auto; }
.why { min-width: 15rem; }
@media (max-width: 40rem) { body { padding: 1rem; } h1 { font-size: 1.25rem; }
  table { font-size: .85rem; } th, td { padding-right: .6rem; } }
@media print { body { max-width: none; padding: 0; } figure, tr { break-inside: avoid; } #tip { display: none; } }
)";

// Makes tables sortable.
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
)";

// A table whose first heading is empty has the names of its rows there, and a fixed order.
std::string table_html(const Table& table) {
  constexpr std::size_t kLongText = 60;
  const std::vector<TableColumn>& columns = table.columns();
  const bool names_rows = columns.front().heading.empty();
  std::string out = names_rows ? "<table>\n<thead><tr>" : "<table class=sortable>\n<thead><tr>";
  for (const TableColumn& column : columns) {
    out += column.heading.empty()
               ? "<td></td>"
               : element(column.right ? "th class=n scope=col" : "th scope=col", column.heading);
  }
  out += "</tr></thead>\n<tbody>\n";
  for (const std::vector<Cell>& row : table.rows()) {
    out += "<tr>";
    for (std::size_t i = 0; i < row.size(); ++i) {
      std::string_view tag = row[i].text.size() > kLongText ? "td class=why" : "td";
      if (columns[i].right) {
        tag = row[i].style == CellStyle::kBad ? "td class=\"n bad\"" : "td class=n";
      }
      out += element(names_rows && i == 0 ? "th scope=row" : tag, row[i].text);
    }
    out += "</tr>\n";
  }
  return out + "</tbody></table>";
}

class BlockHtml {
 public:
  std::string operator()(const Paragraph& paragraph) {
    const bool is_risk = paragraph.tone == Tone::kRisk;
    std::string_view tag = is_risk ? "p class=risk" : "p";
    if (paragraph.tone == Tone::kAside) {
      tag = "p class=soft";
    } else if (!paragraph.mark.empty()) {
      tag = "li";
    } else if (!std::exchange(has_headline_, true)) {
      tag = is_risk ? "h1 class=bad" : "h1";
    }
    return element(tag, paragraph.text) + "\n";
  }
  std::string operator()(const Heading& heading) {
    section_ = heading.text;
    return element("h2", heading.text) + "\n";
  }
  std::string operator()(const Lines& lines) const {
    const std::string text(trimmed(lines.text, "\n"));
    return text.empty() ? "" : element("p", text) + "\n";
  }
  std::string operator()(const Table& table) const { return scrolled("scroll", table_html(table)); }
  std::string operator()(const Figure& figure) const {
    if (!figure.bars.empty()) return svg_bars(figure.bars);
    return scrolled("scroll chart", svg_charts(figure.charts));
  }
  std::string operator()(const Markup& markup) const { return markup.html; }

 private:
  std::string scrolled(std::string_view classes, const std::string& content) const {
    return fmt::format("<div class=\"{}\" tabindex=0 role=region aria-label=\"{}\">{}</div>\n",
                       classes, xml_text(section_), content);
  }

  bool has_headline_ = false;
  std::string section_;
};

}  // namespace

std::string element(std::string_view tag, const std::string& text) {
  return fmt::format("<{}>{}</{}>", tag, xml_text(text), tag.substr(0, tag.find(' ')));
}

std::string page_html(const Answer& answer, const std::vector<std::string>& warnings,
                      const std::vector<std::string>& notes) {
  std::string body;
  for (const std::string& each : warnings) body += element("p role=alert", each) + "\n";
  BlockHtml writer;
  bool in_list = false;
  for (const Block& block : answer.blocks) {
    const auto* const paragraph = std::get_if<Paragraph>(&block);
    const bool is_item = paragraph != nullptr && !paragraph->mark.empty();
    if (std::exchange(in_list, is_item) != is_item) body += is_item ? "<ul>\n" : "</ul>\n";
    body += std::visit(writer, block);
  }
  if (in_list) body += "</ul>\n";
  for (const std::string& each : notes) body += element("p class=soft", "note: " + each) + "\n";
  return fmt::format(
      "<!doctype html>\n<html lang=en>\n<meta charset=utf-8>\n"
      "<meta name=viewport content=\"width=device-width, "
      "initial-scale=1\">\n{}\n<style>{}</style>\n"
      "<body>\n<main>\n{}</main>\n<script>{}</script>\n</body>\n</html>\n",
      element("title", answer.title), kPageStyle, body, kPageScript);
}

}  // namespace tightfit
