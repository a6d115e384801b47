// SPDX-License-Identifier: Apache-2.0
#include "report/scale_down_report.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>
#include <vector>

#include "base/shell_word.hpp"
#include "base/text.hpp"
#include "report/explain_words.hpp"
#include "report/removal_words.hpp"
#include "report/render/amount_text.hpp"

namespace tightfit {
namespace {

std::string blocker_text(const Blocker& blocker) {
  return blocker.pod == nullptr ? blocker.message : pod_title(*blocker.pod) + " " + blocker.message;
}

Json blocker_json(const Blocker& blocker) {
  const CauseWords words = blocker_words(blocker);
  return {{"rule", blocker.rule->name},
          {"pod", or_null(blocker.pod, pod_title)},
          {"message", blocker_text(blocker)},
          {"cause", text_or_null(words.cause)},
          {"change", text_or_null(words.change)}};
}

// Replicas that block for the same reason.
struct BlockerGroup {
  const Blocker* first = nullptr;
  std::size_t pods = 1;

  std::string text() const {
    if (pods == 1) return fmt::format("{} ({}).", blocker_text(*first), first->rule->name);
    const SnapshotPod& pod = *first->pod;
    return fmt::format("each of {} pods of {}/{}/{} {} ({}).", pods, pod.namespace_name,
                       lower_case(pod.controller->kind), pod.controller->name, first->message,
                       first->rule->name);
  }
};

std::vector<BlockerGroup> blocker_groups(const std::vector<Blocker>& blockers) {
  std::vector<BlockerGroup> groups;
  for (const Blocker& blocker : blockers) {
    const auto same = std::ranges::find_if(groups, [&](const BlockerGroup& group) {
      const SnapshotPod* const pod = group.first->pod;
      return pod != nullptr && blocker.pod != nullptr && pod->controller &&
             pod->controller == blocker.pod->controller &&
             pod->namespace_name == blocker.pod->namespace_name &&
             group.first->message == blocker.message;
    });
    if (same == groups.end()) {
      groups.push_back({&blocker});
    } else {
      ++same->pods;
    }
  }
  return groups;
}

Money monthly(Money hourly) { return saturated(Int128{hourly} * kHoursAMonth); }

std::string type_text(const NodeReplacement& replacement) {
  return replacement.type + (replacement.is_spot ? " (spot)" : "");
}

Json replacement_json(const NodeReplacement& replacement) {
  return {{"node", replacement.node->name},
          {"type", replacement.type},
          {"spot", replacement.is_spot},
          {"monthlySaving",
           replacement.saving ? Json::parse(money_text(monthly(*replacement.saving))) : Json()}};
}

Statement node_headline(const NodeAnswer& answer, const Prices& prices) {
  const std::string_view who = answer.autoscaler->name;
  const std::string& node = answer.node->name;
  if (answer.blockers.empty()) {
    if (answer.being_deleted) return {node + " is being deleted."};
    std::string pods = fmt::format("its {} pods fit on other nodes", answer.moves.size());
    if (answer.moves.size() == 1) pods = "its pod fits on another node";
    if (answer.moves.empty()) pods = "no pod has to move";
    return {fmt::format("{} can remove {}: nothing blocks it, and {}.", who, node, pods)};
  }
  const std::string blocker = blocker_groups(answer.blockers).front().text();
  const Statement stays{(answer.replacement ? "It cannot remove the node without a new one: "
                                            : "Consolidation would keep the node: ") +
                        blocker};
  if (answer.drifts) {
    return Statement{
               fmt::format("Karpenter will replace {}, because its NodeClaim has drifted.", node)} +
           stays;
  }
  if (answer.replacement) {
    Statement told{fmt::format("Karpenter can replace {} by a cheaper node of the type {}.", node,
                               type_text(*answer.replacement))};
    if (const std::optional<Money> saving = answer.replacement->saving) {
      told.add(
          fmt::format("That saves {} a month.", money_text(monthly(*saving), prices.currency)));
    }
    return told + stays;
  }
  if (!answer.being_deleted) return with_reason(fmt::format("{} keeps {}", who, node), blocker);
  const std::string whole = fmt::format("{} is being deleted, but {}", node, blocker);
  return is_short(whole) ? Statement{whole}
                         : Statement{node + " is being deleted.", false, "But " + blocker};
}

Answer node_answer_text(const NodeAnswer& answer, const NodeAutoscaling& autoscaling,
                        const Prices& prices) {
  const std::vector<BlockerGroup> blockers = blocker_groups(answer.blockers);
  Answer out{.verdict = node_headline(answer, prices), .remarks = answer.remarks};
  for (std::size_t i = answer.replacement || answer.drifts ? 1 : 0; i < blockers.size(); ++i) {
    const CauseWords words = blocker_words(*blockers[i].first);
    out.why.push_back(i == 0 ? words.cause
                             : CauseWords{"Also: " + blockers[i].text(), words.cause}.text());
    out.fixes.push_back({words.change, words.is_untried});
  }
  if (blockers.size() > 1) {
    out.verdict.add(
        fmt::format("It has {} blockers, and each one is enough to keep it.", blockers.size()));
  }
  if (blockers.empty() && !answer.being_deleted) out.why.emplace_back(answer.autoscaler->waiting);
  std::string lead = "Other nodes can go, too. If they are tried first, it waits or stays: ";
  for (const BlockerGroup& each : blocker_groups(answer.competition)) {
    out.why.push_back(std::exchange(lead, "Likewise: ") + each.text());
  }
  out.begin_details();
  Table table({{"POD"}, {"FITS ON"}});
  for (const auto& [pod, node] : answer.moves) table.add({{pod_title(*pod)}, {node->name}});
  out.add_section(std::move(table));
  if (!answer.utilization) return out;
  out.remarks.push_back(fmt::format(
      "Utilization: {:.4g}% of {}, threshold {:.4g}%. Rules: cluster-autoscaler 1.{}{}.",
      answer.utilization->share * 100, answer.utilization->resource, answer.threshold * 100,
      std::max(autoscaling.minor_version, kOldestAutoscaler),
      autoscaling.pod == nullptr ? "" : ", with the flags of " + pod_title(*autoscaling.pod)));
  return out;
}

Json node_answer_json(const NodeAnswer& answer, const NodeAutoscaling& autoscaling,
                      const Prices& prices) {
  Json json = make_document("NodeExplanation");
  json["certain"] = true;
  json["caveats"] = caveat_sentences(answer.caveats);
  json["answer"] = node_headline(answer, prices).text();
  json["node"] = answer.node->name;
  json["autoscaler"] = lower_case(answer.autoscaler->name);
  json["flagsFrom"] =
      answer.utilization && autoscaling.pod != nullptr ? Json(pod_title(*autoscaling.pod)) : Json();
  json["removable"] = answer.blockers.empty();
  json["beingDeleted"] = answer.being_deleted;
  json["replacement"] = or_null(answer.replacement, replacement_json);
  json["drifted"] = answer.drifts;
  if (!answer.remarks.empty()) json["remarks"] = answer.remarks;
  json["utilization"] = or_null(answer.utilization, [&](const auto& used) -> Json {
    return {{"resource", used.resource}, {"value", used.share}, {"threshold", answer.threshold}};
  });
  json["blockers"] = json_list(answer.blockers, blocker_json);
  json["competition"] = json_list(answer.competition, blocker_json);
  json["moves"] = Json::array();
  for (const auto& [pod, node] : answer.moves) {
    json["moves"].push_back({{"pod", pod_title(*pod)}, {"node", node->name}});
  }
  return json;
}

// Nothing unless every one of the nodes has a price.
std::optional<Money> monthly_price_of(const SnapshotNodes& nodes, const Prices& prices) {
  if (prices.empty()) return std::nullopt;
  Int128 total = 0;
  for (const SnapshotNode* node : nodes) {
    const std::optional<Money> price = prices.of(*node);
    if (!price) return std::nullopt;
    total += Int128{*price} * kHoursAMonth;
  }
  return saturated(total);
}

// " (146.00 a month)".
std::string price_remark(const SnapshotNodes& nodes, const Prices& prices) {
  if (prices.empty() || nodes.empty()) return "";
  const std::optional<Money> price = monthly_price_of(nodes, prices);
  return price ? fmt::format(" ({} a month)", money_text(*price, prices.currency))
               : " (price unknown)";
}

Json node_list_json(const SnapshotNodes& nodes, const Prices& prices) {
  const auto number = [](Money price) { return Json::parse(money_text(price)); };
  return {{"nodes", json_list(nodes, &SnapshotNode::name)},
          {"monthlyPrice", or_null(monthly_price_of(nodes, prices), number)}};
}

constexpr std::size_t kNamedNodes = 3;

// A node that only a preference keeps is replaced as it is, and removed without the preference.
bool is_also_blocked(const ScaleDownAnswer& answer, const NodeReplacement& replacement) {
  return std::ranges::count(answer.blocked, replacement.node) > 0;
}

std::string overlap_sentence(const ScaleDownAnswer& answer) {
  std::vector<std::string> names;
  for (const NodeReplacement& each : answer.replaced) {
    if (is_also_blocked(answer, each)) names.push_back(each.node->name);
  }
  if (names.empty()) return "";
  return fmt::format(
      "The nodes that workloads block include {}, so the savings of removing and of replacing do "
      "not add up.",
      listed_names(names, kNamedNodes));
}

// Without a full stop; "" if there is no such node.
std::string oversized_clause(const ScaleDownAnswer& answer, bool as_spot) {
  std::vector<std::string> names;
  for (const OversizedNode& each : answer.oversized) {
    if (each.stays_as_spot != as_spot) continue;
    names.push_back(fmt::format("{} ({:.0f}% needed)", each.node->name, each.fill * 100));
  }
  if (names.empty()) return "";
  if (as_spot) {
    return fmt::format(
        "Karpenter keeps {}: {}. It replaces a spot node by a smaller one only with the feature "
        "gate {} and 15 cheaper types",
        counted(std::ssize(names), "oversized spot node"), listed_names(names, kNamedNodes),
        kSpotGate);
  }
  return fmt::format(
      "The saving leaves out {}, which Karpenter may replace by a smaller type that the input does "
      "not show: {}",
      counted(std::ssize(names), "oversized node"), listed_names(names, kNamedNodes));
}

void add_workloads(std::vector<BlockingWorkload> workloads, const Prices& prices, Answer& out) {
  std::ranges::stable_sort(workloads, std::greater(), [&](const BlockingWorkload& each) {
    return monthly_price_of(each.nodes, prices).value_or(0);
  });
  const auto is_shared = [](const auto& each) { return each.alone < each.nodes.size(); };
  const bool overlap = std::ranges::any_of(workloads, is_shared);
  Table table({{"WORKLOAD"},
               {"NODES", true},
               {"ALONE", true, false, true},
               {"A MONTH", true, false, true},
               {"RULE"},
               {"FOR EXAMPLE", false, true}});
  for (const BlockingWorkload& workload : workloads) {
    const std::optional<Money> price = monthly_price_of(workload.nodes, prices);
    table.add({{workload.name},
               {std::to_string(workload.nodes.size())},
               {overlap ? std::to_string(workload.alone) : ""},
               {price ? money_text(*price, prices.currency) : "-"},
               {std::string(workload.example.rule->name)},
               {blocker_text(workload.example)}});
  }
  const BlockingWorkload& first = workloads.front();
  out.add_section(std::move(table));
  if (overlap) out.say("A node counts for each workload that blocks it. ALONE: no other one does.");
  out.say(fmt::format("For example, {}. For what to change, run:", blocker_text(first.example)));
  out.put(visible_text("tightfit explain " + shell_word("node/" + first.nodes.front()->name)) +
          "\n");
}

}  // namespace

Answer node_answer_report(const NodeAnswer& answer, const NodeAutoscaling& autoscaling,
                          const Prices& prices, const OutputStyle& style) {
  if (style.is_text()) return node_answer_text(answer, autoscaling, prices);
  if (style.is_document()) return Answer{.document = node_answer_json(answer, autoscaling, prices)};
  if (style.format == OutputFormat::kCsv) {
    Table table({{"NODE"}, {"RULE"}, {"POD"}, {"MESSAGE"}, {"CHANGE"}});
    for (const Blocker& blocker : answer.blockers) {
      table.add({{answer.node->name},
                 {std::string(blocker.rule->name)},
                 {blocker.pod == nullptr ? "" : pod_title(*blocker.pod)},
                 {blocker.message},
                 {blocker_words(blocker).change}});
    }
    return Answer::of(std::move(table));
  }
  Answer out;
  std::set<const SnapshotPod*> named;
  for (const Blocker& blocker : answer.blockers) {
    if (blocker.pod != nullptr && named.insert(blocker.pod).second) {
      out.name("pod/" + blocker.pod->name);
    }
  }
  return out;
}

std::vector<std::string> replacement_sentences(const ScaleDownAnswer& answer, const Prices* prices,
                                               std::string_view condition) {
  std::vector<std::string> sentences;
  std::vector<std::string> names;
  Int128 saving = 0;
  for (const NodeReplacement& each : answer.replaced) {
    names.push_back(fmt::format("{} by {}", each.node->name, type_text(each)));
    saving += monthly(each.saving.value_or(0));
  }
  if (!names.empty()) {
    sentences.push_back(
        fmt::format("Karpenter can replace {} by a cheaper type{}: {}.{}",
                    counted(std::ssize(names), "node"), condition, listed_names(names, kNamedNodes),
                    saving > 0 && prices != nullptr
                        ? fmt::format(" That saves {} a month.",
                                      money_text(saturated(saving), prices->currency))
                        : ""));
  }
  for (const bool as_spot : {false, true}) {
    const std::string clause = oversized_clause(answer, as_spot);
    if (!clause.empty()) sentences.push_back(clause + ".");
  }
  names = mapped(answer.drifted, &SnapshotNode::name);
  if (!names.empty()) {
    sentences.push_back(fmt::format("Karpenter will replace {} because of drift: {}.",
                                    counted(std::ssize(names), "node"),
                                    listed_names(names, kNamedNodes)));
  }
  return sentences;
}

void add_scale_down(const ScaleDownAnswer& answer, const Prices& prices, const OutputStyle& style,
                    Answer& out) {
  const SnapshotNodes freed = answer.at_higher_threshold.value_or(SnapshotNodes());
  if (answer.is_assumed && answer.blocked.empty() && freed.empty()) return;
  const auto who = mapped(answer.autoscalers, &NodeAutoscaler::name);
  std::string summary =
      fmt::format("{} can remove {} of {}{}.", fmt::join(who, " and "), answer.removable.size(),
                  counted(answer.node_count, "node"), price_remark(answer.removable, prices));
  if (answer.fewest != answer.most) {
    summary += fmt::format(" By the order in which it tries them, {} to {} go.", answer.fewest,
                           answer.most);
  }
  if (!answer.blocked.empty()) {
    summary += fmt::format(" Workloads block {} more{}.", answer.blocked.size(),
                           price_remark(answer.blocked, prices));
  }
  if (style.format == OutputFormat::kTable) out.remarks.push_back(summary);
  const std::string others = tally_text(answer.others);
  if (!others.empty()) summary += " After that, the rest stay: " + others + ".";
  out.put("\n");
  out.add(Heading{"Node autoscaling"});
  // They are about this section, and not about what can be drained.
  add_caveats(out.caveats, answer.caveats, 0);
  out.say(summary);
  append(out.remarks, replacement_sentences(answer, &prices));
  out.remarks.push_back(overlap_sentence(answer));
  if (answer.at_higher_threshold) {
    out.say(fmt::format("--scale-down-utilization-threshold={} instead of {} would free {}{}.",
                        kHigherThreshold, answer.threshold, counted(std::ssize(freed), "more node"),
                        price_remark(freed, prices)));
    if (!freed.empty()) {
      out.say("Fuller nodes can make rollouts stall, which tightfit suggest checks first.");
    }
  }
  if (!answer.workloads.empty()) {
    add_workloads(answer.workloads, prices, out);
  } else if (!others.empty()) {
    out.say("For why a node stays, run: tightfit explain node/NAME");
  }
}

Json scale_down_json(const ScaleDownAnswer& answer, const Prices& prices) {
  // The text has this sentence beside the saving.
  Caveats caveats = answer.caveats;
  if (std::string unknown = oversized_clause(answer, false); !unknown.empty()) {
    unknown.front() = 't';
    caveats.push_back({CaveatKind::kNodeAutoscaler, std::move(unknown), kMayBeBetter});
  }
  Json json = {{"certain", is_certain(caveats)},
               {"caveats", caveat_sentences(caveats)},
               {"autoscalers", json_list(answer.autoscalers,
                                         [](const auto* each) { return lower_case(each->name); })}};
  json["removable"] = node_list_json(answer.removable, prices);
  json["removed"] = {{"lowest", answer.fewest}, {"highest", answer.most}};
  json["blocked"] = node_list_json(answer.blocked, prices);
  json["workloads"] = Json::array();
  for (const BlockingWorkload& workload : answer.workloads) {
    Json item = {{"workload", workload.name}, {"alone", workload.alone}};
    item.update(node_list_json(workload.nodes, prices));
    item["example"] = blocker_json(workload.example);
    json["workloads"].push_back(std::move(item));
  }
  json["higherThreshold"] = Json();
  if (answer.at_higher_threshold) {
    json["higherThreshold"] = {{"from", answer.threshold}, {"to", kHigherThreshold}};
    json["higherThreshold"].update(node_list_json(*answer.at_higher_threshold, prices));
  }
  json["others"] = Json::object();
  for (const auto& [rule, nodes] : answer.others) json["others"][std::string(rule)] = nodes;
  json["replaced"] = Json::array();
  for (const NodeReplacement& each : answer.replaced) {
    json["replaced"].push_back(replacement_json(each));
    json["replaced"].back()["alsoBlocked"] = is_also_blocked(answer, each);
  }
  json["oversized"] =
      json_list(answer.oversized, [&](const OversizedNode& each) { return each.node->name; });
  json["drifted"] = json_list(answer.drifted, &SnapshotNode::name);
  return json;
}

std::string limit_text(const ExceededLimit& limit) {
  if (limit.resource.empty()) {
    return fmt::format("Node group {} would need {}, but its maximum is {}: raise it.", limit.group,
                       counted(limit.needed, "node"), limit.limit);
  }
  return fmt::format(
      "NodePool {0} would need {1} {2}, but its limit is {3}: raise spec.limits.{1}.", limit.group,
      limit.resource, amount_text(limit.resource, limit.needed),
      amount_text(limit.resource, limit.limit));
}

Json limits_json(const std::vector<ExceededLimit>& limits) {
  return json_list(limits, [&](const ExceededLimit& limit) -> Json {
    return {{"group", limit.group},
            {"resource", limit.resource.empty() ? "nodes" : limit.resource},
            {"limit", limit.limit},
            {"needed", limit.needed},
            {"message", limit_text(limit)}};
  });
}

void add_limits(const std::vector<ExceededLimit>& limits, const OutputStyle& style, Answer& out) {
  if (limits.empty()) return;
  if (style.is_document()) out.document["exceededLimits"] = limits_json(limits);
  out.why.insert(out.why.begin(), "No new node comes for it.");
  for (const ExceededLimit& each : limits) out.why.front() += " " + limit_text(each);
}

}  // namespace tightfit
