// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/names.hpp"
#include "base/text.hpp"
#include "document/scalar_parsers.hpp"
#include "document/table_text.hpp"
#include "kube/source/byte_source.hpp"

namespace tightfit {
namespace {

constexpr std::string_view kModel = "alibabacloud.com/gpu-card-model";
constexpr std::string_view kShare = "alibabacloud.com/gpu-milli";

// Where a table has what is read of it. The authors' tables have further columns.
struct Columns {
  bool nodes = false;
  std::size_t name = 0;
  std::size_t cpu = 0;
  std::size_t memory = 0;
  std::size_t gpus = 0;
  std::optional<std::size_t> share;  // of one GPU, in thousandths
  std::optional<std::size_t> model;  // or models, for a pod
};

std::optional<Columns> columns_of(const TableRow& heading) {
  const auto cpu = find_column(heading, "cpu_milli");
  const auto memory = find_column(heading, "memory_mib");
  if (!cpu || !memory) return std::nullopt;
  const auto node = find_column(heading, "sn");
  const auto gpus = find_column(heading, node ? "gpu" : "num_gpu");
  const auto name = node ? node : find_column(heading, "name");
  if (!name || !gpus) return std::nullopt;
  return Columns{node.has_value(),
                 *name,
                 *cpu,
                 *memory,
                 *gpus,
                 find_column(heading, "gpu_milli"),
                 find_column(heading, node ? "model" : "gpu_spec")};
}

std::string json(std::string_view text) {
  std::string out;
  append_json_string(out, text);
  return out;
}

class ObjectsOfTable : public ByteSource {
 public:
  explicit ObjectsOfTable(ByteSource& table) : text_(all_of(table)), table_(text_) {
    error_ = table.error();
    const TableRow heading = table_.next();
    columns_ = columns_of(heading).value_or(Columns());
    objects_ = R"({"apiVersion":"v1","kind":"List","items":[)";
  }

  std::size_t read(char* buffer, std::size_t size) override {
    while (given_ == objects_.size() && !done_) refill();
    size = std::min(size, objects_.size() - given_);
    std::memcpy(buffer, objects_.data() + given_, size);
    given_ += size;
    return size;
  }

 private:
  static std::string all_of(ByteSource& source) {
    std::string text;
    std::array<char, 1U << 16> part;
    while (const std::size_t count = source.read(part.data(), part.size())) {
      text.append(part.data(), count);
    }
    return text;
  }

  void refill() {
    objects_.clear();
    given_ = 0;
    const TableRow row = table_.next();
    done_ = row.empty() || table_.broken();
    if (table_.broken()) refuse(*table_.broken(), "a quoted cell does not end");
    if (done_) {
      objects_ += "]}\n";
      return;
    }
    // An object is on the line of its row, so that errors name the right one.
    for (; line_ < row.front().line; ++line_) objects_ += "\n";
    const std::string object = columns_.nodes ? node(row) : pod(row);
    if (done_) return;
    objects_ += (has_object_ ? "," : "") + object;
    has_object_ = true;
  }

  void refuse(const TableCell& cell, const std::string& message) {
    done_ = true;
    for (; line_ < cell.line; ++line_) objects_ += "\n";
    if (error_.empty()) error_ = message;
  }

  static const TableCell& cell_of(const TableRow& row, std::optional<std::size_t> column) {
    static const TableCell kNone;
    return column && *column < row.size() ? row[*column] : kNone;
  }

  std::string name_in(const TableRow& row) {
    const TableCell& cell = cell_of(row, columns_.name);
    if (!is_dns_subdomain(cell.text)) {
      refuse(row.front(), "expected a name in lower case, got " + tightfit::quoted(cell.text));
    }
    return json(cell.text);
  }

  // Spreadsheets write whole numbers as 64000.0 or 6.4E+04, too.
  std::int64_t number_in(const TableRow& row, std::optional<std::size_t> column, double most) {
    const std::string text = table_.number_text(cell_of(row, column));
    const std::optional<double> number = parse_real(text);
    // 64.000 is sixty-four thousand in German.
    const bool unclear = text.ends_with(".000") && text.size() <= 7 && !text.starts_with('0');
    if (unclear) {
      refuse(row.front(), tightfit::quoted(text) +
                              " is ambiguous: write it without decimals or a thousands separator");
      return 0;
    }
    if (number && *number >= 0 && *number <= most && *number == std::floor(*number)) {
      return static_cast<std::int64_t>(*number);
    }
    refuse(row.front(), "expected a number in the column " + std::to_string(*column + 1) +
                            ", got " + tightfit::quoted(text));
    return 0;
  }

  static constexpr double kMostUnits = 1e12;
  static constexpr double kMostGpus = 1000;

  std::string node(const TableRow& row) {
    constexpr std::string_view kPodsOfNode = "1001";  // as in the authors' manifests
    const std::string name = name_in(row);
    const std::string& model = cell_of(row, columns_.model).text;
    std::string labels = "\"kubernetes.io/hostname\":" + name;
    if (!model.empty()) labels += "," + json(kModel) + ":" + json(model);
    return R"({"apiVersion":"v1","kind":"Node","metadata":{"name":)" + name + R"(,"labels":{)" +
           labels + R"(}},"status":{"allocatable":{"pods":)" + std::string(kPodsOfNode) + "," +
           amounts(row, number_in(row, columns_.gpus, kMostGpus) * 1000) + "}}}";
  }

  std::string pod(const TableRow& row) {
    const std::int64_t gpus = number_in(row, columns_.gpus, kMostGpus);
    const std::int64_t share =
        cell_of(row, columns_.share).text.empty() ? 0 : number_in(row, columns_.share, 1000);
    std::string text =
        R"({"apiVersion":"v1","kind":"Pod","metadata":{"name":)" + name_in(row) +
        R"(,"namespace":"openb"},"spec":{"containers":[{"name":"main","resources":{"requests":{)" +
        amounts(row, gpus * share) + "}";
    if (gpus * share > 0) {
      text += R"(,"limits":{)" + json(kShare) + ":" + std::to_string(gpus * share) + "}";
    }
    text += "}}]";
    const std::string& wanted = cell_of(row, columns_.model).text;
    if (!wanted.empty()) text += R"(,"affinity":)" + models(wanted);
    return text + "}}";
  }

  std::string amounts(const TableRow& row, std::int64_t gpus) {
    std::string text = R"("cpu":")" + std::to_string(number_in(row, columns_.cpu, kMostUnits)) +
                       R"(m","memory":")" +
                       std::to_string(number_in(row, columns_.memory, kMostUnits)) + "Mi\"";
    if (gpus > 0) text += "," + json(kShare) + ":" + std::to_string(gpus);
    return text;
  }

  // "V100M16|V100M32": nodes with one of these.
  static std::string models(std::string_view wanted) {
    std::string values;
    while (true) {
      const std::size_t bar = wanted.find('|');
      values += (values.empty() ? "" : ",") + json(wanted.substr(0, bar));
      if (bar == wanted.npos) break;
      wanted.remove_prefix(bar + 1);
    }
    return R"({"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":)"
           R"({"nodeSelectorTerms":[{"matchExpressions":[{"key":)" +
           json(kModel) + R"(,"operator":"In","values":[)" + values + "]}]}]}}}";
  }

  std::string text_;
  TableText table_;  // refers to text_
  Columns columns_;
  std::string objects_;
  std::size_t given_ = 0;  // of objects_
  std::uint32_t line_ = 1;
  bool has_object_ = false;
  bool done_ = false;
};

}  // namespace

std::unique_ptr<ByteSource> as_objects(std::unique_ptr<ByteSource> text) {
  auto peeked = std::make_unique<PeekedSource>(std::move(text));
  if (!columns_of(TableText(peeked->head()).next())) return peeked;
  return std::make_unique<ObjectsOfTable>(*peeked);
}

}  // namespace tightfit
