// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <utility>

#include "api/resource_list.hpp"
#include "base/text.hpp"
#include "explain/capacity.hpp"
#include "report/cause_words.hpp"
#include "report/cluster_report.hpp"
#include "report/explain_words.hpp"
#include "report/render/amount_text.hpp"
#include "report/render/document_text.hpp"
#include "report/render/table.hpp"

namespace tightfit {

namespace {

// "####------ 41%": 100 % or more fills the bar. The bar is shorter on a narrow terminal.
std::string bar(std::int64_t percent, const OutputStyle& style) {
  constexpr int kRoomy = 100;  // columns of the terminal
  const std::int64_t width = style.width > 0 && style.width < kRoomy ? 5 : 10;
  const std::int64_t full = std::clamp<std::int64_t>((percent * width + 50) / 100, 0, width);
  std::string text;
  for (std::int64_t i = 0; i < width; ++i) {
    text += i < full ? (style.unicode ? "█" : "#") : (style.unicode ? "░" : "-");
  }
  const std::string number = std::to_string(percent) + "%";
  return text + std::string(number.size() < 4 ? 4 - number.size() : 1, ' ') + number;
}

CellStyle style_of(const ResourceUse& use) {
  return use.percent() >= 90 ? CellStyle::kBad : CellStyle::kPlain;
}

const ResourceUse& use_of(const NodeUse& node, const std::string& resource) {
  static const ResourceUse kNone;
  const auto found = node.resources.find(resource);
  return found != node.resources.end() ? found->second : kNone;
}

std::string conditions_text(const NodeUse& use) {
  const auto text = [&](const auto& each) {
    return use.nodes > 1 ? fmt::format("{} {}", each.second, each.first) : std::string(each.first);
  };
  return joined(mapped(use.conditions, text), ",");
}

bool is_common(const std::string& resource) { return resource == kCpu || resource == kMemory; }

std::int64_t in_thousandths(std::int64_t devices, std::int64_t more) {
  return saturated(Int128{devices} * schedule::kWholeDevice + more);
}

class NodeTable {
 public:
  NodeTable(const NodeListing& listing, std::vector<std::string> resources)
      : listing_(listing), resources_(std::move(resources)), table_(columns()) {}

  void add(const NodeUse& use, const std::string& name) {
    const OutputFormat format = listing_.style.format;
    std::vector<Cell> cells = {{name}};
    if (has_pools()) cells.push_back({std::to_string(use.nodes)});
    cells.push_back({conditions_text(use), CellStyle::kBad});
    if (format == OutputFormat::kCsv) {
      for (const std::int64_t amount : {use.pods.requested, use.pods.allocatable}) {
        cells.push_back({std::to_string(amount)});
      }
    } else {
      cells.push_back(
          {std::to_string(use.pods.requested) + "/" + std::to_string(use.pods.allocatable),
           style_of(use.pods)});
    }
    for (const std::string& resource : resources_) {
      const ResourceUse& amounts = use_of(use, resource);
      const auto text = [&](std::int64_t amount) {
        return resource == kCpu && format == OutputFormat::kTable
                   ? in_units(resource, amount)
                   : amount_text(resource, amount, format);
      };
      const auto with_shares = [&](std::int64_t amount, std::int64_t thousandths) {
        return thousandths == 0 ? text(amount)
                                : device_share_text(in_thousandths(amount, thousandths));
      };
      const std::string requested = with_shares(amounts.requested, -amounts.unused);
      if (format == OutputFormat::kTable && !is_common(resource)) {
        const bool there = amounts.allocatable != 0 || amounts.requested != 0;
        cells.push_back({there ? requested + "/" + text(amounts.allocatable) : "-"});
        continue;
      }
      if (format != OutputFormat::kCsv) {
        cells.push_back({bar(amounts.percent(), listing_.style), style_of(amounts)});
      }
      if (format != OutputFormat::kTable) {
        cells.push_back({requested});
        cells.push_back({text(amounts.limits)});
        cells.push_back({text(amounts.allocatable)});
      }
      cells.push_back({with_shares(amounts.free(), amounts.unused)});
    }
    table_.add(std::move(cells));
  }

  Table take() { return std::move(table_); }

 private:
  bool has_pools() const { return !listing_.pool_label.empty(); }

  std::vector<TableColumn> columns() const {
    const OutputFormat format = listing_.style.format;
    std::vector<TableColumn> columns = {{has_pools() ? "POOL" : "NODE"}};
    if (has_pools()) columns.push_back({"NODES", true});
    columns.push_back({"CONDITIONS", false, false, true});
    columns.push_back({"PODS", true});
    if (format == OutputFormat::kCsv) columns.push_back({"PODS-ALLOCATABLE"});
    const std::vector<std::string> headings = resource_headings(resources_, format);
    for (std::size_t i = 0; i < headings.size(); ++i) {
      const std::string& heading = headings[i];
      const bool right = format == OutputFormat::kTable && !is_common(resources_[i]);
      if (format != OutputFormat::kCsv) columns.push_back({heading, right, false, false, true});
      if (format == OutputFormat::kTable) {
        if (is_common(resources_[i])) columns.push_back({"FREE", true});
        continue;
      }
      for (const char* what : {"-REQUESTED", "-LIMITS", "-ALLOCATABLE", "-FREE"}) {
        columns.push_back({heading + what, true});
      }
    }
    return columns;
  }

  const NodeListing& listing_;
  std::vector<std::string> resources_;
  Table table_;
};

Json use_json(const std::string& resource, const ResourceUse& use) {
  Json json = {{"allocatable", amount_json(resource, use.allocatable)},
               {"requested", amount_json(resource, use.requested)},
               {"limits", amount_json(resource, use.limits)},
               {"free", amount_json(resource, use.free())}};
  if (use.unused != 0) {
    json["requested"] = share_json(in_thousandths(use.requested, -use.unused));
    json["free"]["quantity"] = share_json(in_thousandths(use.free(), use.unused))["quantity"];
  }
  return json;
}

Json node_json(const NodeUse& use) {
  Json json = {{"name", use.name}, {"nodes", use.nodes}, {"conditions", Json::object()}};
  for (const auto& [condition, count] : use.conditions) json["conditions"][condition] = count;
  json["pods"] = Json{{"allocatable", use.pods.allocatable}, {"running", use.pods.requested}};
  json["resources"] = Json::object();
  for (const auto& [name, amounts] : use.resources)
    json["resources"][name] = use_json(name, amounts);
  return json;
}

}  // namespace

ResourceColumnChoice resources_of(const std::vector<NodeUse>& uses) {
  ResourceColumnChoice resources;
  for (const NodeUse& use : uses) {
    for (const auto& [name, amounts] : use.resources) resources.add(name);
  }
  return resources;
}

Answer node_report(const Snapshot& snapshot, std::vector<NodeUse> uses,
                   const NodeListing& listing) {
  NodeUse total;
  for (const NodeUse& use : uses) total.add(use);
  if (listing.sort_by == "name") {
    std::ranges::stable_sort(uses, {}, &NodeUse::name);
  } else {
    const auto fullness = [&](const NodeUse& use) {
      return listing.sort_by == "pods" ? use.pods.percent()
                                       : use_of(use, listing.sort_by).percent();
    };
    std::ranges::stable_sort(uses, std::greater(), fullness);
  }

  const OutputFormat format = listing.style.format;
  if (listing.style.is_document()) {
    Json document = make_document("NodeUseList");
    document["semantics"] = semantics_name(listing.semantics);
    document["label"] = text_or_null(listing.pool_label);
    document["items"] = json_list(uses, node_json);
    document["total"] = node_json(total);
    return Answer{.document = std::move(document)};
  }
  Answer out;
  const bool pools = !listing.pool_label.empty();
  if (format == OutputFormat::kName) {
    for (const NodeUse& use : uses) out.name((pools ? "" : "node/") + use.name);
    return out;
  }
  const ResourceColumnChoice resources = resources_of(uses);
  std::vector<std::string> shown = resources.names(format);
  if (format == OutputFormat::kTable) std::erase(shown, kEphemeralStorage);
  NodeTable table(listing, std::move(shown));
  const NodeNames names(snapshot, listing.style);
  for (const NodeUse& use : uses) {
    table.add(use, use.name.empty() ? "<none>" : pools ? use.name : names.shown(use.name));
  }
  if (uses.size() > 1 && format != OutputFormat::kCsv) table.add(total, "TOTAL");
  out.add(table.take());
  const std::string left_out = resources.left_out_text(format);
  out.put((pools ? "" : names.legend()) + left_out + (left_out.empty() ? "" : "\n"));
  for (const FreeGpus& each : listing.gpus) {
    out.say(fmt::format(
        "Of {} free, {} can use {}. No node has more than {} free.{}",
        spelled_amount(each.resource, each.free),
        each.has_pending ? "the Pending pods" : "pods like today's", each.usable, each.most_on_node,
        each.usable == each.free ? ""
                                 : " The rest are scattered, lack cpu or memory, or are on nodes "
                                   "that the pods may not use. tightfit suggest tries packing."));
  }
  return out;
}

namespace {

struct Row {
  std::string name;
  std::size_t nodes = 0;
  std::int64_t pods = 0;
  std::map<std::size_t, std::size_t> then;  // refusals, and how many nodes have them

  // The refusal that most nodes have.
  std::string first_to_end(const Capacity& capacity) const {
    if (then.empty()) return "";
    const auto most = std::ranges::max_element(then, {}, [](auto each) { return each.second; });
    return short_reasons_text(capacity.refusals[most->first]);
  }
};

std::vector<Row> rows_of(const SnapshotCluster& cluster, const Capacity& capacity,
                         const std::string& pool_label) {
  std::vector<Row> rows;
  std::map<std::string_view, std::size_t> places;
  for (const FilledNode& filled : capacity.nodes) {
    const SnapshotNode& node = cluster.node(filled.node);
    const std::string_view name =
        pool_label.empty() ? std::string_view(node.name) : value_at(node.labels, pool_label);
    const auto [place, is_new] = places.emplace(name, rows.size());
    if (is_new) rows.emplace_back().name = name;
    Row& row = rows[place->second];
    ++row.nodes;
    row.pods += filled.pods;
    if (filled.refusal) ++row.then[*filled.refusal];
  }
  std::ranges::stable_sort(rows, std::greater(), &Row::pods);
  return rows;
}

// What the number of pods is: "At most ", or nothing where it is exact.
std::string bound_text(const Capacity& capacity, const Caveats& caveats) {
  if (!capacity.complete) return "At least ";
  Effects effects = 0;
  for (const Caveat& caveat : caveats) effects |= caveat.effect;
  return (effects & kMayFitOtherwise) == kMayBeWorse && capacity.pods > 0 ? "At most " : "";
}

// "57 more of shop/web-7f fit; then cpu runs out.", or "12 more pods fit, one of each in turn: a,
// b; then b lacks nvidia.com/gpu."
Statement count_sentence(const Capacity& capacity, const std::vector<std::string>& shapes,
                         const Caveats& caveats) {
  const bool several = shapes.size() > 1;
  std::string text = bound_text(capacity, caveats);
  text += capacity.pods == 0 ? "No" : std::to_string(capacity.pods);
  text += several ? " more pods" : " more of " + shapes.front();
  text += capacity.pods == 1 ? " fits" : " fit";
  if (several) text += ", one of each in turn: " + joined(shapes, ", ");
  if (capacity.short_of.empty()) return {text + "."};
  const std::string resource =
      capacity.short_of == kPods ? "the number of pods on a node" : capacity.short_of;
  if (!several && capacity.pods == 0) return with_clause(text, "it lacks " + resource);
  const std::string end =
      several ? shapes[capacity.stopper] + " lacks " + resource
              : resource + (capacity.short_of == kPods ? " is at its limit" : " runs out");
  return with_clause(text, "then " + end, "; ");
}

std::string stop_sentence(const Capacity& capacity, const std::vector<std::string>& shapes) {
  if (!capacity.complete) return "The search stopped there.";
  const std::string next = "next " + (shapes.size() == 1 ? "one" : shapes[capacity.stopper]);
  if (capacity.creation) return "The " + next + " would not be created: " + capacity.message + ".";
  if (capacity.rejected) return "The " + next + " has spec.nodeName, and " + capacity.message + ".";
  return "kube-scheduler's message for the " + next + ": " + without_long_end(capacity.message);
}

Answer capacity_document(const Capacity& capacity, const CapacityListing& listing,
                         const std::vector<Row>& rows) {
  Json document = make_document("Capacity");
  document["semantics"] = semantics_name(listing.semantics);
  document["shapes"] = listing.shapes;
  document["pods"] = capacity.pods;
  document["complete"] = capacity.complete;
  document["stopper"] = capacity.complete ? Json(listing.shapes[capacity.stopper]) : Json();
  document["shortOf"] = text_or_null(capacity.short_of);
  document["message"] = capacity.complete ? Json(capacity.message) : Json();
  if (capacity.creation) document["notCreated"] = creation_json(*capacity.creation);
  document["notConsidered"] = Json::array();

  document["label"] = text_or_null(listing.pool_label);
  document["items"] = Json::array();
  for (const Row& row : rows) {
    Json item = {
        {"name", row.name}, {"nodes", row.nodes}, {"pods", row.pods}, {"then", Json::object()}};
    for (const auto& [refusal, nodes] : row.then) {
      item["then"][reasons_text(capacity.refusals[refusal])] = nodes;
    }
    document["items"].push_back(std::move(item));
  }
  return Answer{.document = std::move(document)};
}

}  // namespace

Answer capacity_report(const SnapshotCluster& cluster, const Capacity& capacity,
                       const CapacityListing& listing) {
  const OutputFormat format = listing.style.format;
  const bool pools = !listing.pool_label.empty();
  std::vector<Row> rows = rows_of(cluster, capacity, listing.pool_label);
  if (listing.style.is_document()) return capacity_document(capacity, listing, rows);
  Answer out;
  if (format == OutputFormat::kName) {
    for (const Row& row : rows) {
      if (row.pods > 0) out.name((pools ? "" : "node/") + row.name);
    }
    return out;
  }

  std::vector<TableColumn> columns = {{pools ? "POOL" : "NODE"}};
  if (pools) columns.push_back({"NODES", true});
  columns.insert(columns.end(), {{"PODS", true}, {"THEN"}});
  Table table(std::move(columns));
  const std::size_t shown = listing.top > 0 ? std::min(listing.top, rows.size()) : rows.size();
  const NodeNames names(cluster.snapshot(), listing.style);
  for (std::size_t i = 0; i < shown; ++i) {
    const std::string& name = rows[i].name;
    std::vector<Cell> cells = {{name.empty() ? "<none>" : pools ? name : names.shown(name)}};
    if (pools) cells.push_back({std::to_string(rows[i].nodes)});
    cells.insert(cells.end(), {{std::to_string(rows[i].pods)}, {rows[i].first_to_end(capacity)}});
    table.add(std::move(cells));
  }

  out.verdict = count_sentence(capacity, listing.shapes, listing.caveats);
  out.keeps_rows = true;
  const DecidingCause& cause = capacity.cause;
  if (!cause.clause.empty()) out.why = {"For the next pod, " + cause.clause + "."};
  (out.why.empty() ? out.why : out.remarks).push_back(stop_sentence(capacity, listing.shapes));
  out.fixes = {{cause.change}};
  if (capacity.creation) out.fixes = {{capacity.creation->change, true}};
  if (const FilledNode& added = capacity.with_new_node; added.pods > 0) {
    out.fixes.insert(out.fixes.begin(),
                     {fmt::format("One more node like {} would make room for {}.",
                                  cluster.node(added.node).name, counted(added.pods, "more pod"))});
  }
  out.add_section(std::move(table));
  if (!pools) out.put(names.legend());
  if (shown < rows.size()) {
    std::int64_t pods = 0;
    for (std::size_t i = shown; i < rows.size(); ++i) pods += rows[i].pods;
    out.put(fmt::format("{} more rows, for {} pods, with --all.\n", rows.size() - shown, pods));
  }
  return out;
}

}  // namespace tightfit
