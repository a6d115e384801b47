// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <set>
#include <utility>

#include "base/text.hpp"
#include "report/explain_report.hpp"
#include "report/explain_words.hpp"
#include "report/render/document_text.hpp"

namespace tightfit {
namespace {

Json list_json(const ResourceList& list) {
  Json json = Json::object();
  for (const auto& [name, quantity] : list) {
    json[name] = amount_json(name, counted_amount(name, quantity));
  }
  return json;
}

struct Words {
  const char* name;  // in documents
  const char* text;  // in tables
};

Words words_of(ContainerRole role) {
  if (role == ContainerRole::kSidecar) return {"Sidecar", "sidecar"};
  if (role == ContainerRole::kInit) return {"InitContainer", "init container"};
  return {"Container", "container"};
}

Words words_of(RequestSource source) {
  if (source == RequestSource::kActuated) return {"Actuated", "applied on the node"};
  if (source == RequestSource::kAllocated) return {"Allocated", "allocated by the node"};
  if (source == RequestSource::kLargest) return {"Largest", "largest of spec and status"};
  return {"Spec", "spec"};
}

Json sum_json(const ContainerSum& sum) {
  Json json = {{"containers", Json::array()}};
  for (const ContainerPart& part : sum.parts) {
    Json entry = {{"name", part.name},
                  {"role", words_of(part.role).name},
                  {"requests", list_json(part.needed)},
                  {"defaults", list_json(part.defaults)},
                  {"fromLimits", part.from_limits}};
    if (part.role != ContainerRole::kContainer) entry["starting"] = list_json(part.starting);
    json["containers"].push_back(std::move(entry));
  }
  json["running"] = list_json(sum.running);
  json["starting"] = list_json(sum.starting);
  if (!sum.extra.empty()) json["extraNodeAllocatableResources"] = list_json(sum.extra);
  json["total"] = list_json(sum.total);
  return json;
}

Json breakdown_json(const RequestBreakdown& breakdown) {
  Json json = {{"resizeInfeasible", breakdown.resize_infeasible}, {"candidates", Json::array()}};
  for (const RequestCandidate& candidate : breakdown.candidates) {
    Json entry = sum_json(candidate.sum);
    entry["source"] = words_of(candidate.source).name;
    json["candidates"].push_back(std::move(entry));
  }
  json["podLevel"] = list_json(breakdown.pod_level);
  json["overhead"] = list_json(breakdown.overhead);
  json["total"] = list_json(breakdown.total);
  return json;
}

Json requests_json(const PodRequests& requests) {
  Json json = {{"namespace", requests.pod->namespace_name}, {"name", requests.pod->name}};
  if (!requests.pod->workload_kind.empty()) json["workload"] = requests.pod->workload_kind;
  json["filtered"] = breakdown_json(requests.filtered);
  json["scored"] = breakdown_json(requests.scored);
  if (requests.on_node) {
    Json& share = json["onNode"];
    share["node"] = requests.pod->node_name;
    share["requested"] = breakdown_json(requests.on_node->requested);
    share["scored"] = breakdown_json(requests.on_node->scored);
  }
  return json;
}

std::int64_t amount(const ResourceList& list, std::string_view name) {
  const Quantity* quantity = list.find(name);
  return quantity == nullptr ? 0 : counted_amount(name, *quantity);
}

std::string line_of(const std::string& text) { return text.empty() ? "" : text + "\n"; }

}  // namespace

ResourceColumnChoice resources_of(const std::vector<PodRequests>& pods) {
  ResourceColumnChoice resources;
  for (const PodRequests& pod : pods) {
    std::set<std::string_view> names;
    for (const RequestBreakdown* breakdown :
         {&pod.filtered, &pod.scored, &current_requests(pod), &current_scored(pod)}) {
      for (const auto& entry : breakdown->total) names.insert(entry.first);
    }
    for (const std::string_view name : names) resources.add(name);
  }
  return resources;
}

Answer requests_list(std::vector<PodRequests> pods, Semantics semantics, const std::string& sort_by,
                     const OutputStyle& style) {
  const auto size = [&](const PodRequests& pod) {
    return sort_by == "name" ? 0 : amount(current_requests(pod).total, sort_by);
  };
  std::stable_sort(pods.begin(), pods.end(), [&](const PodRequests& a, const PodRequests& b) {
    if (size(a) != size(b)) return size(a) > size(b);
    return pod_title(*a.pod) < pod_title(*b.pod);
  });
  if (style.is_document()) {
    Json document = make_document("PodRequestsList");
    document["semantics"] = semantics_name(semantics);
    document["items"] = json_list(pods, requests_json);
    return Answer{.document = std::move(document)};
  }
  Answer out;
  if (style.format == OutputFormat::kName) {
    for (const PodRequests& pod : pods) out.name("pod/" + pod.pod->name);
    return out;
  }
  // As in kubectl, a table without rows prints nothing.
  if (pods.empty() && style.format != OutputFormat::kCsv) return out;
  const ResourceColumnChoice resources = resources_of(pods);
  const std::vector<std::string> names = resources.names(style.format);
  std::vector<TableColumn> columns = {{"POD"}, {"NODE", false, false, true}};
  for (const std::string& heading : resource_headings(names, style.format)) {
    columns.push_back({heading, true});
  }
  columns.push_back({"SCORED-CPU", true});
  columns.push_back({"SCORED-MEMORY", true});
  Table table(std::move(columns));
  for (const PodRequests& pod : pods) {
    std::vector<Cell> row = {{pod_title(*pod.pod)}, {pod.pod->node_name}};
    for (const std::string& name : names) {
      row.push_back({amount_text(name, amount(current_requests(pod).total, name), style.format)});
    }
    for (const std::string_view name : {kCpu, kMemory}) {
      row.push_back({amount_text(name, amount(current_scored(pod).total, name), style.format)});
    }
    table.add(std::move(row));
  }
  out.add(std::move(table));
  out.put(line_of(resources.left_out_text(style.format)));
  return out;
}

namespace {

using Names = std::vector<std::string>;

class Rows {
 public:
  Rows(Table& table, const Names& names, OutputFormat format)
      : table_(table), names_(names), format_(format) {}

  std::string amount(const ResourceList& list, const std::string& name) const {
    const Quantity* quantity = list.find(name);
    return quantity == nullptr ? "-" : amount_text(name, counted_amount(name, *quantity), format_);
  }
  // Marks the amount that counts.
  std::string marked(const std::string& amount, bool counts) {
    has_marks_ = has_marks_ || counts;
    return counts ? amount + " <" : amount;
  }
  bool has_marks() const { return has_marks_; }

  // The resources that have a column.
  ResourceList shown(const ResourceList& list) const {
    ResourceList part;
    for (const std::string& name : names_) {
      if (const Quantity* quantity = list.find(name)) part.set(name, *quantity);
    }
    return part;
  }

  template <typename Text>
  void add(const std::string& what, const std::string& kind, Text text_of) {
    std::vector<Cell> cells = {{what}, {kind}};
    for (const std::string& name : names_) cells.push_back({text_of(name)});
    table_.add(std::move(cells));
  }
  void add(const std::string& what, const std::string& kind, const ResourceList& list) {
    add(what, kind, [&](const std::string& name) { return amount(list, name); });
  }

 private:
  Table& table_;
  const Names& names_;
  OutputFormat format_;
  bool has_marks_ = false;
};

std::string part_text(const Rows& rows, const ContainerPart& part, const std::string& name) {
  const std::string amount = rows.amount(part.needed, name);
  if (part.defaults.find(name) != nullptr) return amount + " (default)";
  const bool limit = std::ranges::count(part.from_limits, name) > 0;
  return amount + (limit ? " (from the limit)" : "");
}

void add_candidate(const RequestBreakdown& breakdown, const RequestCandidate& candidate,
                   Rows& rows) {
  const std::string source = breakdown.candidates.size() > 1
                                 ? " (" + std::string(words_of(candidate.source).text) + ")"
                                 : "";
  bool starts = false;
  for (const ContainerPart& part : candidate.sum.parts) {
    rows.add(part.name, std::string(words_of(part.role).text) + source,
             [&](const std::string& name) { return part_text(rows, part, name); });
    starts = starts || part.role != ContainerRole::kContainer;
  }
  ResourceList sidecars;  // declared so far, of the resources with columns
  for (const ContainerPart& part : candidate.sum.parts) {
    if (part.role == ContainerRole::kSidecar) sidecars.add(rows.shown(part.needed));
    if (part.role != ContainerRole::kInit) continue;
    ResourceList together = sidecars;
    together.set_all(rows.shown(part.starting));
    rows.add("while " + part.name + " runs", "with sidecars before it", together);
  }
  if (starts) {
    const auto mark = [&](const ResourceList& list, bool start) {
      return [&rows, &candidate, &list, start](const std::string& name) {
        const bool decides = start_decides(candidate.sum, name) == start;
        const std::string amount = rows.amount(list, name);
        return rows.marked(amount, decides && amount != "-");
      };
    };
    rows.add("while it runs", "containers and sidecars", mark(candidate.sum.running, false));
    rows.add("starting", "the peak", mark(candidate.sum.starting, true));
  }
  if (!candidate.sum.extra.empty()) rows.add("devices", "added" + source, candidate.sum.extra);
  if (breakdown.candidates.size() > 1) {
    rows.add("sum", std::string(words_of(candidate.source).text), [&](const std::string& name) {
      const std::string amount = rows.amount(candidate.sum.total, name);
      return rows.marked(amount, winner(breakdown, name) == &candidate);
    });
  }
}

// Returns whether an amount is marked.
bool add_breakdown(const std::string& title, const RequestBreakdown& breakdown, const Names& names,
                   const OutputStyle& style, Answer& out) {
  Table table(
      plain_columns(concatenated({"WHAT", "KIND"}, resource_headings(names, style.format))));
  Rows rows(table, names, style.format);
  for (const RequestCandidate& candidate : breakdown.candidates) {
    add_candidate(breakdown, candidate, rows);
  }
  if (!breakdown.pod_level.empty()) {
    rows.add("pod-level resources", "instead of containers", breakdown.pod_level);
  }
  if (!breakdown.overhead.empty()) rows.add("overhead", "added", breakdown.overhead);
  rows.add("total", "", breakdown.total);
  out.put("\n");
  out.add(Heading{title});
  out.add(std::move(table));
  return rows.has_marks();
}

bool same_amounts(const ResourceList& a, const ResourceList& b) {
  return std::equal(a.begin(), a.end(), b.begin(), b.end(), [](const auto& x, const auto& y) {
    return x.first == y.first && x.second.compare(y.second) == 0;
  });
}

// "cpu 100m, memory 128Mi"; "nothing" without any.
std::string amounts_text(const ResourceList& list, const Names& names, OutputFormat format) {
  std::string text;
  for (const std::string& name : names) {
    const std::int64_t requested = amount(list, name);
    if (requested == 0) continue;
    text += (text.empty() ? "" : ", ") + name + " " + amount_text(name, requested, format);
  }
  return text.empty() ? "nothing" : text;
}

// The requests that count now, and how much of them are only defaults.
std::string headline(const PodRequests& requests, const Names& names, OutputFormat format) {
  const auto amounts = [&](const RequestBreakdown& breakdown) {
    return amounts_text(breakdown.total, names, format);
  };
  const std::string title = pod_title(*requests.pod);
  const std::string now = amounts(current_requests(requests));
  const std::string anew = amounts(requests.filtered);
  const std::string scored = amounts(current_scored(requests));
  const std::string score = "NodeResourcesFit scores it as " + scored;
  if (now != anew) {
    Statement resized = with_clause(title + " uses " + now + " on " + requests.pod->node_name,
                                    "placed again it would request " + anew, "; ");
    if (scored != now) resized.add(score + ".");
    return resized.text();
  }
  const std::string text = title + " requests " + now;
  return scored == now ? text + "." : with_clause(text, score, "; ").text();
}

}  // namespace

Answer requests_detail(const PodRequests& requests, Semantics semantics, const OutputStyle& style) {
  if (!style.is_text()) return requests_list({requests}, semantics, "name", style);
  const ResourceColumnChoice resources = resources_of({requests});
  const Names names = resources.names(style.format);
  Answer out;
  out.say(headline(requests, resources.names(OutputFormat::kWide), style.format));
  bool marked = false;
  const auto add = [&](const std::string& title, const RequestBreakdown& breakdown) {
    marked = add_breakdown(title, breakdown, names, style, out) || marked;
  };
  add("What must be free on a node", requests.filtered);
  add("What NodeResourcesFit scores", requests.scored);
  const std::string& node = requests.pod->node_name;
  const std::optional<NodeShare>& share = requests.on_node;
  if (share && same_amounts(share->requested.total, requests.filtered.total) &&
      same_amounts(share->scored.total, requests.scored.total)) {
    out.put("\nIt uses the same on " + node + ", where its status counts too.\n");
  } else if (share) {
    add("What it uses on " + node, share->requested);
    add("What NodeResourcesFit counts there", share->scored);
  }
  const std::string left_out = resources.left_out_text(style.format);
  if (marked || !left_out.empty()) out.put("\n");
  if (marked) out.put("\"<\" marks the amount that counts.\n");
  out.put(line_of(left_out));
  if (current_requests(requests).resize_infeasible) {
    out.say("The node has refused a resize for good: the requests in the spec do not count there.");
  }
  return out;
}

}  // namespace tightfit
