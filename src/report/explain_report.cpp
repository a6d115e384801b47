// SPDX-License-Identifier: Apache-2.0
#include "report/explain_report.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/pod_request.hpp"
#include "base/names.hpp"
#include "base/text.hpp"
#include "explain/status_message.hpp"
#include "report/cause_words.hpp"
#include "report/cluster_report.hpp"
#include "report/deprecated_members.hpp"
#include "report/explain_words.hpp"
#include "report/lead_words.hpp"
#include "report/node_side_words.hpp"
#include "report/render/amount_text.hpp"
#include "report/render/table.hpp"
#include "report/replica_words.hpp"

namespace tightfit {

namespace {

constexpr std::size_t kReasonsShownWide = 20;
constexpr std::int64_t kSensibleWeight = 100;

// Whether a scheduler would give the pod the node of the placement.
bool gets_node(const PodAnswer& answer) {
  return answer.placement.placed() && !answer.creation && !answer.unserved;
}

class TextAnswer {
 public:
  TextAnswer(const SnapshotCluster& cluster, const PodAnswer& answer, const OutputStyle& style,
             std::size_t groups)
      : cluster_(cluster),
        answer_(answer),
        style_(style),
        groups_(groups),
        names_(cluster.snapshot()) {}

  Answer text() {
    out_.verdict = headline(cluster_, answer_, answer_.cause.clause);
    if (answer_.creation) out_.fixes.push_back({answer_.creation->change, true});
    answer_.unserved ? out_.fixes.push_back({scheduler_text(answer_)})
                     : why(scheduler_text(answer_));
    if (const std::string command = scheduler_log_command(answer_); !command.empty()) {
      out_.fixes.push_back({"Read the scheduler's log:", false, command});
    }
    if (answer_.unserved) return std::move(out_);
    for (const Surprise& each : answer_.surprises) why(each.why);
    // Where it would go otherwise is beside the point then.
    if (std::ranges::any_of(answer_.surprises, &Surprise::keeps_from_starting))
      remark(std::exchange(out_.verdict.rest, ""));
    if (answer_.oversize) why(oversize_text(*answer_.oversize));
    why(joined(offer_sentences(answer_)));
    why(workload_cause_text(cluster_, answer_));
    list_obstacles();
    why(room_text(answer_));
    for (const std::string& note : missing_key_texts(answer_)) why(note);
    why(replica_limit_text(cluster_, answer_));
    (answer_.surprises.empty() ? out_.why : out_.remarks)
        .push_back(joined(lead_sentences(cluster_, answer_)));
    if (answer_.holders && !answer_.holders->pods.empty())
      remark(holders_text(cluster_, *answer_.holders, style_.format));
    out_.details.push_back(common_cause_text(answer_));
    list_changes();
    name_missing();
    if (answer_.influence && (answer_.influence->outvoted || wide()))
      say_influence(*answer_.influence);
    note_unscored();
    compare_nodes();
    add_arithmetic();
    list_refused();
    if (shortened_) out_.put(names_.legend());
    begin();
    if (!answer_.cause.clause.empty())
      say("kube-scheduler: " + short_failure_message(cluster_, answer_.placement));
    compare_message();
    out_.keeps_rows = groups_ > 0;
    return std::move(out_);
  }

 private:
  bool wide() const { return style_.format == OutputFormat::kWide; }
  std::string name(schedule::NodeId node) const { return cluster_.node(node).name; }
  // For tables only: in a sentence, a short name such as 001 reads as a number.
  std::string shortened(const std::string& node) {
    shortened_ = true;
    return names_.shown(node);
  }
  std::string ranked(std::size_t rank) const { return name(answer_.placement.node(rank)); }

  void say(const std::string& sentence) { out_.say(sentence); }
  void why(const std::string& sentence) { out_.why.push_back(sentence); }
  void remark(const std::string& sentence) { out_.remarks.push_back(sentence); }
  void begin() { out_.put("\n"); }

  // Compares the answer with the pod's status.
  void compare_message() {
    const SnapshotPod& pod = *answer_.placement.pod;
    const std::string message(schedule_message(pod));
    if (pod.state != PodState::kPending || message.empty()) return;
    if (!unconsidered_reason(answer_).empty()) return;  // the first line has it
    // kube-scheduler never tries such a pod, and the API server writes its status.
    if (pod.gated) return say("Its status says the same.");
    const std::string now =
        schedule::failure_text(answer_.placement.account, cluster_.scheduled().node_count());
    switch (match_messages(message, now)) {
      case MessageMatch::kSame:
        if (answer_.placement.placed()) break;
        if (const auto refusal = preemption_refusal(message); answer_.victims && !refusal.empty()) {
          return say(
              "Its status gives the same reasons, but no pods to preempt, so the cluster has "
              "changed since, or the input is not complete: " +
              std::string(refusal));
        }
        return say("Its status says the same.");
      case MessageMatch::kOtherNodes:
        return remark("Its status is older, from when the nodes were different: " + message);
      case MessageMatch::kOtherReasons:
      case MessageMatch::kUnknown:
        break;
    }
    const std::string gone = reasons_gone_text(cluster_, answer_);
    remark("Its status has another reason, from the last attempt: " + message + " " +
           (gone.empty() ? "" : "These reasons no longer apply: " + gone + ". ") +
           "The cluster has changed since, or " +
           (answer_.doubts.empty() ? "the input is not complete."
                                   : "something that is not considered here decides."));
  }

  void compare_nodes() {
    if (answer_.fitting() == 1 && !answer_.fit.empty()) {
      remark("With one feasible node, kube-scheduler calls no Score plugin.");
    }
    if (!answer_.rival) return;
    // People look for a difference between nodes that tie.
    if (*answer_.rival < answer_.placement.tied && answer_.surprises.empty())
      why("Only requests count, not the actual usage.");
    Table table({{"PLUGIN"},
                 {"WEIGHT", true},
                 {names_.shown(ranked(0)), true},
                 {names_.shown(ranked(*answer_.rival)), true},
                 {"LEAD", true}});
    std::size_t alike = 0;
    for (const PluginDuel& duel : answer_.duels) {
      if (duel.lead() == 0 && !wide()) {
        ++alike;
        continue;
      }
      const std::string lead = (duel.lead() > 0 ? "+" : "") + std::to_string(duel.lead());
      table.add({{std::string(schedule::plugin_name(duel.plugin))},
                 {std::to_string(duel.weight)},
                 {std::to_string(duel.first)},
                 {std::to_string(duel.second)},
                 {lead, duel.lead() < 0 ? CellStyle::kBad : CellStyle::kGood}});
    }
    if (table.empty()) return;
    shortened_ = true;
    begin();
    out_.add(std::move(table));
    if (alike > 0) {
      say((alike == 1 ? "One more plugin scores" : std::to_string(alike) + " more plugins score") +
          std::string(" both the same."));
    }
  }

  const Policy& scored_by() const {
    return schedule::fit_policy(*answer_.placement.profile, answer_.placement.asked);
  }

  void add_fit_arithmetic(std::size_t rank, const std::string& nodes) {
    const FitArithmetic& fit = answer_.fit[answer_.placement.ranking[rank]];
    begin();
    out_.add(Heading{"NodeResourcesFit on " + nodes});
    add_fit_table(fit, scored_by().rounding, style_.format, out_);
    name_defaulted(answer_.placement.node(rank), fit);
  }

  // Nodes with equal amounts share a table.
  void add_fit_groups() {
    std::map<std::vector<std::int64_t>, std::size_t> first_rank;
    std::map<std::size_t, std::vector<std::string>> groups;  // by that rank
    for (std::size_t rank = 0; rank < answer_.fit.size(); ++rank) {
      const FitArithmetic& fit = answer_.fit[answer_.placement.ranking[rank]];
      std::vector<std::int64_t> amounts = fit.requested;
      amounts.insert(amounts.end(), fit.allocatable.begin(), fit.allocatable.end());
      for (const ResourceExplanation& part : fit.node.resources) {
        amounts.insert(amounts.end(), {part.allocated, part.pod_request});
      }
      amounts.push_back(fit.pressure);
      for (const ReplicaShare& share : fit.shares) amounts.push_back(share.in_domain);
      groups[first_rank.try_emplace(amounts, rank).first->second].push_back(ranked(rank));
    }
    std::size_t shown = 0;
    for (const auto& [rank, nodes] : groups) {
      if (++shown <= groups_) add_fit_arithmetic(rank, listed_names(nodes));
    }
  }

  void add_arithmetic() {
    if ((!wide() && groups_ == 0) || !answer_.placement.placed()) return;
    std::vector<std::size_t> ranks = {0};
    if (answer_.rival) ranks.push_back(*answer_.rival);
    const auto names = mapped(ranks, [&](std::size_t rank) { return shortened(ranked(rank)); });
    name_rule();
    if (groups_ > 0) {
      add_fit_groups();
    } else if (!answer_.fit.empty()) {
      for (const std::size_t rank : ranks) add_fit_arithmetic(rank, ranked(rank));
    }
    if (!wide()) return;
    if (!answer_.rival) return;  // the other plugins did not run
    if (!answer_.balance.empty()) {
      begin();
      out_.add(Heading{"NodeResourcesBalancedAllocation"});
    }
    for (std::size_t i = 0; i < answer_.balance.size(); ++i) {
      say(names[i] + ": " + balance_text(answer_.balance[i]));
    }
    Table counts = count_table(answer_.placement, ranks, names);
    if (counts.empty()) return;
    begin();
    out_.add(Heading{"Plugins that count"});
    out_.add(std::move(counts));
  }

  // Says which rule of TightFitArgs chose the strategy.
  void name_rule() {
    const Placement& placement = answer_.placement;
    if (answer_.fit.empty() || placement.profile->fit_rules.empty()) return;
    const schedule::FitRule* const rule = fit_rule(*placement.profile, placement.asked);
    begin();
    say(rule == nullptr ? "No rule applies, so scoringStrategy scores the pod."
                        : "The rule for " + pods_text(rule->pods) + " scores the pod.");
  }

  // Names the pods for which scoring counts more than `kubectl describe` shows.
  void name_defaulted(schedule::NodeId node, const FitArithmetic& fit) {
    const auto part = [&fit](std::string_view resource, std::int64_t amount) {
      for (std::size_t i = 0; i < fit.node.resources.size() && amount > 0; ++i) {
        if (fit.node.resources[i].spec->name != resource || fit.defaults(i) <= 0) continue;
        return fmt::format("{} {}", resource, quantity_text(resource, amount));
      }
      return std::string();
    };
    std::vector<std::string> names;
    for (const DefaultedPod& defaulted : defaulted_pods(cluster_, answer_.placement, node)) {
      const std::string amounts =
          joined({part(kCpu, defaulted.milli_cpu), part(kMemory, defaulted.memory)}, ", ");
      if (!amounts.empty()) names.push_back(pod_title(*defaulted.pod) + " (" + amounts + ")");
    }
    if (!names.empty()) say("Defaults count for " + listed_names(names) + ".");
  }

  // Names resources that the pod requests but NodeResourcesFit's strategy does not list.
  void note_unscored() {
    const Placement& placement = answer_.placement;
    if (answer_.fit.empty() || !placement.placed()) return;
    std::vector<std::string> unscored;
    for (const schedule::ScalarAmount& amount : placement.asked.filter_request.scalars) {
      const auto& scored = scored_by().resources;
      if (amount.amount > 0 &&
          std::none_of(scored.begin(), scored.end(), [&](const ResourceSpec& spec) {
            return spec.strategy != ScoringStrategyType::kScarce &&
                   matches_name(spec.name, amount.name);
          })) {
        unscored.push_back(amount.name);
      }
    }
    if (answer_.rival && !unscored.empty()) {
      remark("NodeResourcesFit's strategy does not list " + listed_names(unscored) +
             ", which the pod requests.");
    }
    if (has_pod_level_resource(placement.pod->pod.requests) &&
        placement.profile->semantics < Semantics::k138) {
      remark(
          "The pod's own requests (spec.resources) do not count for scores before Kubernetes "
          "1.38.");
    }
  }

  template <typename Group>
  std::vector<Group> closest_first(std::vector<Group> groups) const {
    std::ranges::stable_partition(
        groups, [&](const Group& each) { return answer_.cause.is_about_any(each.nodes); });
    return groups;
  }

  void list_refused() {
    if (answer_.refused.empty() || (answer_.refused_rival && !answer_.rival)) return;
    begin();
    if (answer_.placement.placed()) {
      say("It fits on " + std::to_string(answer_.fitting()) + " of " +
          std::to_string(cluster_.scheduled().node_count()) + " nodes. Not on:");
    }
    Table table({{"NODES", true}, {"REASON"}, {"FOR EXAMPLE"}});
    for (const RefusedNodes& group : closest_first(answer_.refused)) {
      const bool is_brief = !wide() && !group.least.empty();
      const std::string detail =
          is_brief ? shortages_text(group.least) : obstacle_text(group.example, style_.format);
      table.add({{std::to_string(group.nodes.size())},
                 {short_reasons_text(group.refusal)},
                 {shortened(name(is_brief ? group.closest : group.nodes.front())) +
                  (detail.empty() ? "" : ": " + detail)}});
    }
    const std::size_t more = table.keep_first(kReasonsShownWide);
    out_.add(std::move(table));
    if (more > 0) say(std::to_string(more) + " more reasons with -o json.");
  }

  void list_obstacles() {
    const std::vector<Fix>& fixes = answer_.hidden.fixes;
    for (const RefusedNodes& group : answer_.refused) {
      if (fixes.empty() || answer_.refused_rival ||
          fixes.front().refusals != std::vector{group.refusal} ||
          group.refusal.verdict.reason < schedule::Reason::kPorts || !group.least.empty()) {
        continue;
      }
      const std::string detail = obstacle_text(group.example, style_.format);
      if (!detail.empty()) why(fmt::format("On {}: {}.", name(group.nodes.front()), detail));
    }
    const bool was_there = answer_.rival || !answer_.placement.placed();
    for (const Obstacle& obstacle : answer_.obstacles) {
      const std::string detail = obstacle_text(obstacle, style_.format);
      why(fmt::format("Not on {}{}: {}: {}", name(*answer_.refused_rival), was_there ? " now" : "",
                      schedule::plugin_name(obstacle.refusal.plugin),
                      detail.empty() ? reasons_text(obstacle.refusal) : detail));
    }
  }

  void list_changes() {
    std::vector<ProposedFix>& fixes = out_.fixes;
    for (const Remedy& each : answer_.remedies) {
      const std::string text = remedy_text(cluster_, each);
      fixes.push_back({answer_.victims ? "Without that, i" + text.substr(1) : text});
    }
    // A third remedy must not hide the way to prevent the trouble.
    std::ptrdiff_t place = std::min<std::ptrdiff_t>(2, std::ssize(fixes));
    for (const Surprise& each : answer_.surprises) {
      fixes.insert(fixes.begin() + place++, {each.fix, each.is_untried});
    }
    const bool is_outdated = std::holds_alternative<OutdatedPod>(answer_.workload_cause);
    if (is_outdated || answer_.departure || answer_.victims) return;
    // A move covers no node, because the pod's owner may have no say in where other pods run.
    const auto is_covered = [&](schedule::NodeId node) {
      return std::ranges::any_of(answer_.remedies, [&](const Remedy& each) {
        return each.kind != RemedyKind::kMove &&
               (each.node == node || each.kind < RemedyKind::kRequest);
      });
    };
    if (answer_.refused_rival && !answer_.rival) {
      const TriedWays& ways = answer_.to_rival;
      if (is_covered(*answer_.refused_rival)) return;
      return fixes.push_back({joined(ways.sentences), ways.is_untried});
    }
    for (const Fix& fix : closest_first(answer_.hidden.fixes)) {
      if (std::ranges::any_of(fix.nodes, is_covered)) continue;
      fixes.push_back({fix_text(cluster_, fix), fix.tried.is_untried});
    }
    if (fixes.empty()) fixes.push_back({answer_.cause.change});
    if (!answer_.creation) std::ranges::stable_sort(fixes, {}, &ProposedFix::is_untried);
  }

  // Says how much the other plugins can outvote NodeResourcesFit.
  void say_influence(const FitInfluence& influence) {
    std::string text = fmt::format(
        "NodeResourcesFit alone would take {}{}. Its scores differ by up to {} here, those of the "
        "other plugins by {}.",
        ranked(influence.favourite), influence.outvoted ? "" : ", too",
        counted(influence.own_spread, "point"), influence.other_spread);
    if (influence.deciding > influence.weight && influence.deciding <= kSensibleWeight) {
      text += " It would decide with a weight of " + std::to_string(influence.deciding) +
              " instead of " + std::to_string(influence.weight) + ".";
    }
    remark(text);
    remark(outvoting_text(answer_));
  }

  // Names the objects that are missing in the dump.
  void name_missing() {
    using enum DoubtKind;
    const Snapshot& snapshot = cluster_.snapshot();
    const auto has = [&](DoubtKind kind) {
      return std::ranges::count(answer_.doubts, kind, &Doubt::kind) > 0;
    };
    if (answer_.placement.placed() && (has(kMissingObject) || has(kMissingKind) || has(kClaim))) {
      out_.fixes.push_back({"To make a complete file:", false, std::string(kDumpCommand)});
    }
    if (snapshot.lacks_devices && !snapshot.record.listed_devices.has_value() && has(kDevices)) {
      out_.fixes.push_back(
          {"To add the devices with another -f:", false, std::string(kDeviceDumpCommand)});
    }
  }

  const SnapshotCluster& cluster_;
  const PodAnswer& answer_;
  const OutputStyle& style_;
  std::size_t groups_;
  NodeNames names_;
  bool shortened_ = false;
  Answer out_;
};

// NodeResourcesFit's arithmetic: a row per node and resource, amounts as plain integers.
Table explain_csv(const SnapshotCluster& cluster, const PodAnswer& answer) {
  Table table(plain_columns({"NODE", "RANK", "SCORE", "RESOURCE", "USED", "DEFAULTS", "POD", "SUM",
                             "ALLOCATABLE", "UTILIZATION", "RESOURCE_SCORE", "WEIGHT", "TERM",
                             "LEFT_OUT"}));
  const Placement& placement = answer.placement;
  const std::vector<Standing> all = standings(placement);
  for (std::size_t rank = 0; rank < all.size() && !answer.fit.empty(); ++rank) {
    const FitArithmetic& arithmetic = answer.fit[placement.ranking[rank]];
    for (std::size_t i = 0; i < arithmetic.node.resources.size(); ++i) {
      const ResourceExplanation& resource = arithmetic.node.resources[i];
      const auto number = [](bool shown, std::int64_t value) {
        return Cell{shown ? std::to_string(value) : ""};
      };
      const auto amount = [&](bool shown, std::int64_t value) {
        return shown && resource.in_thousandths ? Cell{device_share_text(value)}
                                                : number(shown, value);
      };
      table.add({{cluster.node(placement.node(rank)).name},
                 {std::to_string(all[rank].place)},
                 {std::to_string(arithmetic.node.score)},
                 {resource.spec->name},
                 amount(true, arithmetic.requested[i]),
                 number(true, arithmetic.defaults(i)),
                 amount(true, resource.pod_request),
                 amount(resource.scored(), resource.result.requested),
                 amount(true, arithmetic.allocatable[i]),
                 number(resource.scored(), resource.utilization),
                 number(resource.scored(), resource.result.score),
                 number(true, resource.spec->weight),
                 number(resource.counted(), resource.term),
                 {std::string(left_out_text(resource.result.left_out))}});
    }
  }
  return table;
}

Json outvoted_json(const SnapshotCluster& cluster, const PodAnswer& answer) {
  if (!answer.influence || !answer.influence->outvoted) return {};
  const FitInfluence& influence = *answer.influence;
  return {{"node", cluster.node(answer.placement.node(influence.favourite)).name},
          {"weight", influence.weight},
          {"decidingWeight", influence.deciding},
          {"spread", influence.own_spread},
          {"spreadOfOthers", influence.other_spread}};
}

std::string helpful_change(const PodAnswer& answer, const RefusedNodes& group) {
  const Obstacle& example = group.example;
  for (const Fix& fix : answer.hidden.fixes) {
    if (std::ranges::count(fix.changes, example.change) > 0 ||
        (!example.shortages.empty() && std::ranges::count(fix.nodes, group.nodes.front()) > 0)) {
      return fix.tried.left_of(example.change);
    }
  }
  return answer.placement.placed() ? example.change : "";
}

// The members are absent where they have nothing to say.
void add_causes(const SnapshotCluster& cluster, const PodAnswer& answer, Json& document) {
  const SnapshotPod& pod = *answer.placement.pod;
  if (answer.creation) document["notCreated"] = creation_json(*answer.creation);
  if (pod.gated) document["schedulingGates"] = pod.gates;
  const auto set = [&](const char* member, const auto& value) {
    if (!value.empty()) document[member] = value;
  };
  auto lead = concatenated(lead_sentences(cluster, answer), {outvoting_text(answer)});
  std::erase(lead, "");
  set("lead", lead);
  set("notes", concatenated(offer_sentences(answer), missing_key_texts(answer)));
  const auto add = [&](const Obstacle& obstacle, schedule::NodeId node, const std::string& change) {
    const std::string detail = obstacle_text(obstacle, OutputFormat::kWide);
    document["causes"].push_back(
        {{"node", cluster.node(node).name},
         {"plugin", schedule::plugin_name(obstacle.refusal.plugin)},
         {"message", detail.empty() ? reasons_text(obstacle.refusal) : detail},
         {"change", text_or_null(change)}});
  };
  for (const Obstacle& each : answer.obstacles) {
    add(each, *answer.refused_rival, answer.to_rival.left_of(each.change));
  }
  for (const RefusedNodes& group : answer.refused) {
    if (group.nodes.front() == answer.refused_rival) continue;
    add(group.example, group.nodes.front(), helpful_change(answer, group));
  }
  set("commonCause", common_cause_text(answer));
  set("workloadCause", workload_cause_text(cluster, answer));
  set("freeRoom", room_text(answer));
  if (answer.idle) {
    const SnapshotPod* const own = answer.idle->pod;
    document["idleScheduler"] = {{"pod", or_null(own, pod_title)},
                                 {"ready", own != nullptr ? Json(answer.idle->is_ready) : Json()},
                                 {"message", scheduler_text(answer)}};
  }
  for (const Fix& fix : answer.hidden.fixes) document["fixes"].push_back(fix_json(cluster, fix));
}

Json holders_json(const SnapshotCluster& cluster, const Holders& holders) {
  Json json = {{"node", cluster.node(holders.node).name},
               {"resource", holders.resource},
               {"allocatable", amount_json(holders.resource, holders.allocatable)}};
  json["pods"] = json_list(holders.pods, [&](const Holder& holder) -> Json {
    return {{"namespace", holder.pod->namespace_name},
            {"name", holder.pod->name},
            {"requests", amount_json(holders.resource, holder.amount)}};
  });
  return json;
}

Json explain_document(const SnapshotCluster& cluster, const PodAnswer& answer,
                      const FitRanking* fit_ranking) {
  const Placement& placement = answer.placement;
  Json document = make_document("Explanation");
  document["semantics"] = semantics_name(placement.profile->semantics);
  document["answer"] = headline(cluster, answer).text();
  document["pod"] = pod_json(*placement.pod);
  document["profile"] = profile_json(placement);
  document["node"] = gets_node(answer) ? Json(cluster.node(placement.decision.node).name) : Json();
  document["certain"] = true;
  document["notConsidered"] = Json::array();
  std::string message = placement.kubelet ? answer.rejection : failure_message(cluster, placement);
  if (answer.unserved) message = "no profile for schedulerName " + placement.pod->scheduler_name;
  if (answer.creation) message = answer.creation->message;
  document["message"] = text_or_null(message);
  document["statusMessage"] = text_or_null(schedule_message(*placement.pod));
  document["nodes"] = Json::array();
  const std::vector<Standing> all = standings(placement);
  for (std::size_t rank = 0; rank < all.size(); ++rank) {
    Json node = fitting_json(cluster, placement, rank, all[rank]);
    if (!answer.fit.empty()) add_replica_members(answer.fit[placement.ranking[rank]], node);
    document["nodes"].push_back(std::move(node));
  }
  add_refused_nodes(cluster, placement, document["nodes"]);
  document["nodeResourcesFitPrefers"] = outvoted_json(cluster, answer);
  document["holders"] = answer.holders ? holders_json(cluster, *answer.holders) : Json();
  document["preemption"] = Json();
  if (answer.victims) {
    Json& preemption = document["preemption"];
    preemption["node"] = cluster.node(answer.victims->node).name;
    preemption["pods"] = Json::array();
    for (const schedule::PodId id : answer.victims->pods) {
      const SnapshotPod& pod = cluster.pod(id);
      preemption["pods"].push_back({{"namespace", pod.namespace_name}, {"name", pod.name}});
    }
  }
  document["change"] = answer.remedy ? Json(remedy_text(cluster, *answer.remedy)) : Json();
  if (answer.unserved) document["change"] = scheduler_text(answer);
  add_causes(cluster, answer, document);
  if (fit_ranking != nullptr) add_deprecated_members(cluster, placement, *fit_ranking, document);
  return document;
}

}  // namespace

Answer explain_report(const SnapshotCluster& cluster, const PodAnswer& answer,
                      const OutputStyle& style, const ExplainDetail& detail) {
  Answer out;
  if (style.is_text()) {
    out = TextAnswer(cluster, answer, style, detail.groups).text();
  } else if (style.format == OutputFormat::kCsv) {
    out.add(explain_csv(cluster, answer));
  } else if (style.is_document()) {
    out.document = explain_document(cluster, answer, detail.fit_ranking);
  } else if (gets_node(answer)) {
    out.name("node/" + cluster.node(answer.placement.decision.node).name);
  }
  out.caveats = answer_caveats(cluster, answer);
  return out;
}

}  // namespace tightfit
