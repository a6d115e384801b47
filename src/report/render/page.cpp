// SPDX-License-Identifier: Apache-2.0
#include "report/render/page.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/text.hpp"

namespace tightfit {
namespace {

constexpr std::string_view kPageStyle = R"(
:root { color-scheme: light dark; --page: #fff; --ink: #1b2126; --soft: #55606a; --line: #d5dbe0;
  --bad: #b3261e; --accent: #0b57a4;
  --f1: #dbe9f6; --f2: #a6cbe8; --f3: #5ba3d0; --f4: #2572b4; --f5: #08408a; }
@media (prefers-color-scheme: dark) { :root { --page: #14181c; --ink: #e6eaee; --soft: #a3aeb8;
  --line: #38424b; --bad: #ff9a90; --accent: #8cc4f8;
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
.bad { color: var(--bad); } td.bad { font-weight: 700; }
.risk, [role=alert] { padding: .3rem 1rem; border-left: .3rem solid var(--bad);
  background: color-mix(in srgb, var(--bad) 9%, var(--page)); }
ul { margin: .4rem 0; padding-left: 1.2rem; max-width: 50rem; }
h1, h2, p, li, dl, figure, pre, .why { overflow-wrap: anywhere; }
dl { display: grid; gap: .75rem; margin: 1.25rem 0 0; grid-template-columns: repeat(auto-fit, minmax(13rem, 1fr)); }
dl div { padding: .6rem .9rem; border: 1px solid var(--line); border-radius: .4rem; }
dt, dd { margin: 0; font-size: .85rem; color: var(--soft); }
dd { display: flex; flex-wrap: wrap; align-items: baseline; column-gap: .4rem; }
dd b { font-size: 1.35rem; color: var(--ink); } dd b.bad { color: var(--bad); }
#picture > h2:first-child { margin-top: 1.5rem; }
th button { all: unset; cursor: pointer; }
th button:hover { text-decoration: underline; }
th button:focus-visible, summary:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
th[aria-sort=ascending] button::after { content: " \2191"; }
th[aria-sort=descending] button::after { content: " \2193"; }
.figures { display: grid; gap: 2rem; align-items: end; grid-template-columns: repeat(auto-fill, minmax(min(20rem, 100%), 1fr)); }
.figures > * { max-width: 28rem; }
.histogram { margin-top: 1.25rem; }
figure { margin: 0; min-width: 0; }
figcaption { margin-bottom: .5rem; }
figcaption b { color: var(--ink); }
svg { display: block; width: 100%; height: auto; }
svg text { fill: var(--soft); font: 11px system-ui, sans-serif; }
.pool { margin: .5rem 0 .15rem; font-size: .8rem; color: var(--soft); }
.f1, .f2, .f3, .f4, .f5 { stroke: none; }
.f0, .gone { fill: none; stroke: var(--soft); stroke-width: 1; stroke-opacity: .55; }
.gone { stroke: var(--ink); stroke-opacity: .8; }
.gpu { fill: #e8830c; } .free { fill: var(--page); stroke: #e8830c; stroke-width: 1; }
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
  font-size: .85rem; white-space: pre-wrap; }
.why { min-width: 15rem; }
@media (max-width: 40rem) { body { padding: 1rem; } h1 { font-size: 1.25rem; }
  dl { grid-template-columns: 1fr 1fr; gap: .5rem; } dl div { padding: .5rem .6rem; } dd b { font-size: 1.1rem; }
  table { font-size: .85rem; } th, td { padding-right: .6rem; } td.n, th.n { white-space: normal; }
  .stacks thead { display: none; }
  .stacks, .stacks tbody { display: block; }
  .stacks tr { display: flex; flex-wrap: wrap; gap: 0 1rem; padding: .4rem 0; border-bottom: 1px solid var(--line); }
  .stacks td, .stacks th { min-width: 0; padding: 0; border: 0; text-align: left; overflow-wrap: anywhere; }
  .stacks th, .stacks .why { width: 100%; }
  .stacks td:empty { display: none; }
  .stacks td::before { content: attr(data-h) " "; font-size: .85em; font-weight: 400; color: var(--soft); } }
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

constexpr std::size_t kLongText = 60;

// Estimates whether the columns fit beside one another in 390 pixels, with their words wrapped.
bool fits_on_phone(const Table& table, const std::vector<std::size_t>& shown) {
  constexpr std::size_t kPhoneCharacters = 44;
  std::size_t width = 0;
  for (const std::size_t i : shown) {
    if (table.cells_width(i, "") > kLongText) return false;
    width += 2 + std::max(folded_width(table.columns()[i].heading, " "), table.cells_width(i, " "));
  }
  return width <= kPhoneCharacters;
}

// A table whose first heading is empty has the names of its rows there, and a fixed order. If a
// table is too wide for a phone, each row becomes a block there, in which cells show their heading.
std::string table_html(const Table& table) {
  const std::vector<TableColumn>& columns = table.columns();
  std::vector<std::size_t> shown;
  for (std::size_t i = 0; i < columns.size(); ++i) {
    if (table.shown(i, OutputFormat::kWide)) shown.push_back(i);
  }
  const bool names_rows = columns.front().heading.empty();
  const bool stacks = !fits_on_phone(table, shown);
  std::string out = fmt::format("<table class=\"{}{}\">\n<thead><tr>",
                                names_rows ? "fixed" : "sortable", stacks ? " stacks" : "");
  for (const std::size_t i : shown) {
    const TableColumn& column = columns[i];
    out += column.heading.empty()
               ? "<td></td>"
               : element(column.right ? "th class=n scope=col" : "th scope=col", column.heading);
  }
  out += "</tr></thead>\n<tbody>\n";
  for (const std::vector<Cell>& row : table.rows()) {
    out += "<tr>";
    for (const std::size_t i : shown) {
      std::string tag = row[i].text.size() > kLongText ? "td class=why" : "td";
      if (columns[i].right) {
        tag = row[i].style == CellStyle::kBad ? "td class=\"n bad\"" : "td class=n";
      }
      if (stacks) tag += fmt::format(" data-h=\"{}\"", xml_text(columns[i].heading));
      out += element(names_rows && i == 0 ? "th scope=row" : tag, row[i].text);
    }
    out += "</tr>\n";
  }
  return out + "</tbody></table>";
}

class BlockHtml {
 public:
  std::string operator()(const Paragraph& paragraph) const {
    const char* const tag = paragraph.tone == Tone::kAside ? "p class=soft" : "p";
    return element(tag, paragraph.mark + paragraph.text) + "\n";
  }
  std::string operator()(const Heading& heading) {
    section_ = heading.text;
    return element("h2", heading.text) + "\n";
  }
  std::string operator()(const Lines& lines) const {
    const std::string text(trimmed(lines.text, "\n"));
    return text.empty() ? "" : element("p", text) + "\n";
  }
  std::string operator()(const Table& table) const {
    return fmt::format("<div class=scroll tabindex=0 role=group aria-label=\"{}\">{}</div>\n",
                       xml_text(section_), table_html(table));
  }
  std::string operator()(const Figure& figure) const {
    if (!figure.bars.empty()) return svg_bars(figure.bars);
    std::string charts;
    for (const Chart& chart : figure.charts) charts += narrow_svg_chart(chart);
    return "<div class=figures>\n" + charts + "</div>\n";
  }
  std::string operator()(const Markup& markup) const { return markup.html; }

 private:
  std::string section_;
};

std::string blocks_html(const std::vector<Block>& blocks) {
  std::string html;
  BlockHtml writer;
  for (const Block& block : blocks) html += std::visit(writer, block);
  return html;
}

// Leaves out empty texts.
std::string elements(std::string_view tag, const std::vector<std::string>& texts) {
  std::string html;
  for (const std::string& text : texts) {
    if (!text.empty()) html += element(tag, text) + "\n";
  }
  return html;
}

std::string key_figures_html(const std::vector<KeyFigure>& figures) {
  std::string html;
  for (const KeyFigure& figure : figures) {
    html += "<div>" + element("dt", figure.label);
    for (const KeyFigure::Value& value : figure.values) {
      html += fmt::format("<dd>{} {}</dd>", element(value.is_bad ? "b class=bad" : "b", value.text),
                          xml_text(value.of));
    }
    html += "</div>\n";
  }
  return html.empty() ? "" : "<dl>\n" + html + "</dl>\n";
}

std::string list_html(const std::string& heading, const std::string& items) {
  return items.empty() ? "" : element("h2", heading) + "\n<ul>\n" + items + "</ul>\n";
}

std::string section_html(std::string_view id, const std::string& html) {
  return html.empty() ? "" : fmt::format("<section id={}>\n{}</section>\n", id, html);
}

}  // namespace

std::string element(std::string_view tag, const std::string& text) {
  return fmt::format("<{}>{}</{}>", tag, xml_text(text), tag.substr(0, tag.find(' ')));
}

std::string page_html(const Answer& answer, const std::vector<std::string>& warnings,
                      const std::vector<std::string>& notes) {
  const PageParts& page = answer.page;
  // The picture has to stand near the top, so further causes are details.
  const auto further = answer.why.begin() + (answer.why.empty() ? 0 : 1);
  std::string opening =
      elements("p role=alert", warnings) + elements("p class=soft", {page.facts}) +
      elements("h1", {answer.verdict.sentence}) + elements("p", {answer.verdict.rest}) +
      elements("p", {answer.why.begin(), further});
  for (const ProposedFix& fix : answer.fixes) {
    opening += element("p", "Fix: " + fix.shown()) + elements("pre", {fix.command});
  }
  const std::string risks =
      answer.risks.empty() ? "" : "<h2>Risks</h2>\n" + elements("p class=risk", answer.risks);
  const std::string remarks =
      list_html("Details", elements("li", {further, answer.why.end()}) +
                               elements("li", answer.remarks) + elements("li", answer.details));
  std::string assumptions = elements("li", answer.assumptions);
  for (const std::string& each : notes) assumptions += elements("li", {"note: " + each});
  const std::string body = section_html("verdict", opening) +
                           section_html("figures", key_figures_html(page.key_figures)) +
                           section_html("picture", blocks_html(page.picture)) +
                           section_html("details", risks + remarks + blocks_html(answer.blocks)) +
                           section_html("assumptions", list_html("Assumptions", assumptions));
  return fmt::format(
      "<!doctype html>\n<html lang=en>\n<meta charset=utf-8>\n"
      "<meta name=viewport content=\"width=device-width, "
      "initial-scale=1\">\n{}\n<style>{}</style>\n"
      "<body>\n<main>\n{}</main>\n<script>{}</script>\n</body>\n</html>\n",
      element("title", page.title), kPageStyle, body, kPageScript);
}

}  // namespace tightfit
