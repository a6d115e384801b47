// SPDX-License-Identifier: Apache-2.0
#include "kube/objects/snapshot.hpp"

#include <gtest/gtest.h>
#include <unistd.h>
#include <zlib.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

#include "kube/source/input_gaps.hpp"
#include "support/snapshot_text.hpp"

namespace tightfit::snapshot_test {
namespace {

namespace fs = std::filesystem;
using testing::lines;

std::string pod(const std::string& name) {
  return R"({"apiVersion":"v1","kind":"Pod","metadata":{"name":")" + name + "\"}}\n";
}

class SnapshotFiles : public ::testing::Test {
 protected:
  SnapshotFiles() {
    std::string name = (fs::temp_directory_path() / "tightfit-snapshot-XXXXXX").string();
    folder_ = mkdtemp(name.data());
  }
  ~SnapshotFiles() override { fs::remove_all(folder_); }

  std::string write(const std::string& name, const std::string& text) {
    const fs::path path = folder_ / name;
    fs::create_directories(path.parent_path());
    std::ofstream(path, std::ios::binary) << text;
    return path.string();
  }

  std::string write_gzip(const std::string& name, const std::string& text,
                         const char* mode = "wb") {
    const std::string path = (folder_ / name).string();
    gzFile file = gzopen(path.c_str(), mode);
    gzwrite(file, text.data(), static_cast<unsigned>(text.size()));
    gzclose(file);
    return path;
  }

  Snapshot read(const std::vector<std::string>& files, bool recursive = false) {
    SnapshotInputs inputs;
    inputs.files = files;
    inputs.recursive = recursive;
    return read_snapshot(inputs, kDefaultSemantics);
  }

  // Findings with the folder's name left out.
  std::string errors(const Snapshot& snapshot) {
    std::string text = lines(snapshot.errors);
    const std::string prefix = folder_.string() + "/";
    for (std::size_t at = text.find(prefix); at != text.npos; at = text.find(prefix)) {
      text.erase(at, prefix.size());
    }
    return text;
  }

  static std::string names(const Snapshot& snapshot) {
    std::string text;
    for (const SnapshotPod& pod : snapshot.pods) text += pod.name + ' ';
    return text;
  }

  fs::path folder_;
};

TEST_F(SnapshotFiles, ReadsFilesAndFolders) {
  const std::string one = write("z.json", pod("z"));
  write("d/b.yaml", "kind: Pod\nmetadata: {name: b}\n");
  write("d/a.yml", "kind: Pod\nmetadata: {name: a}\n");
  write("d/README.md", "no object");
  write("d/deep/c.json", pod("c"));
  fs::create_symlink("nowhere", folder_ / "d" / ".#a.yml");
  const std::string folder = (folder_ / "d").string();
  EXPECT_EQ(names(read({one, folder})), "z a b ");
  EXPECT_EQ(names(read({folder}, true)), "a b c ");
  EXPECT_EQ(read({one}).pods[0].place.file, one);
}

// As the authors of the trace OpenB publish it.
TEST_F(SnapshotFiles, ReadsTablesOfATrace) {
  const std::string nodes = write("nodes.csv",
                                  "sn,cpu_milli,memory_mib,gpu,model\r\n"
                                  "n1,64000,262144,2,P100\r\n"
                                  "n2,32000,1024,0,\r\n");
  const std::string heading =
      "name,cpu_milli,memory_mib,num_gpu,gpu_milli,gpu_spec,qos,pod_phase,creation_time\n";
  const std::string pods = write("pods.csv", heading +
                                                 "p1,12000,16384,2,460,P100|T4,LS,Running,0\n"
                                                 "\n"
                                                 "p2,100,0,0,,,LS,Failed,9");
  const Snapshot read_both = read({nodes, pods});
  EXPECT_EQ(errors(read_both), "");
  ASSERT_EQ(read_both.nodes.size(), 2U);
  const SnapshotNode& node = read_both.nodes[0];
  EXPECT_EQ(node.allocatable.milli_cpu, 64000);
  EXPECT_EQ(node.allocatable.memory, std::int64_t{262144} << 20);
  ASSERT_EQ(node.allocatable.scalars.size(), 1U);
  EXPECT_EQ(node.allocatable.scalars[0].amount, 2000);
  EXPECT_EQ(read_both.nodes[1].place.line, 3U);

  ASSERT_EQ(names(read_both), "p1 p2 ");
  const SnapshotPod& pod = read_both.pods[0];
  EXPECT_EQ(pod.filter_request.milli_cpu, 12000);
  ASSERT_EQ(pod.filter_request.scalars.size(), 1U);
  EXPECT_EQ(pod.filter_request.scalars[0].amount, 920) << "thousandths of two GPUs";
  ASSERT_TRUE(pod.node_affinity.required);
  const auto& models = (*pod.node_affinity.required)[0].match_expressions[0].values;
  EXPECT_EQ(models, (std::vector<std::string>{"P100", "T4"}));
  EXPECT_EQ(read_both.pods[1].place.line, 4U);

  const Snapshot wrong =
      read({write("wrong.csv", heading + "p1,12000,16384,2,460,,\np2,many,1,0,0,,\n")});
  EXPECT_EQ(errors(wrong), "wrong.csv:3:1: expected a number in the column 2, got \"many\"");
  EXPECT_EQ(names(read({write("short.yaml", "name")})), "") << "begins like a table";
}

TEST_F(SnapshotFiles, ReadsGzip) {
  const std::string path = write_gzip("pods.json.gz", pod("a") + pod("b"));
  EXPECT_EQ(names(read({path})), "a b ");
  write_gzip("pods.json.gz", pod("c"), "ab");
  EXPECT_EQ(names(read({path})), "a b c ") << "a second member";
  EXPECT_EQ(names(read({folder_.string()})), "a b c ") << "in a folder";

  std::ifstream file(path, std::ios::binary);
  const std::string packed{std::istreambuf_iterator<char>(file), {}};
  const Snapshot cut = read({write("cut.gz", packed.substr(0, packed.size() - 12))});
  ASSERT_EQ(cut.errors.size(), 1U);
  EXPECT_EQ(cut.errors[0].message, "ends in the middle of its gzip data");
  EXPECT_EQ(cut.errors[0].place.line, 3U);
  std::string damaged = packed;
  damaged[12] = '\xff';
  EXPECT_EQ(read({write("damaged.gz", damaged)}).errors.size(), 1U);
}

// For example, a must-gather has each pod in two files, and a manifest may replace a pod of a dump.
TEST_F(SnapshotFiles, OfAnObjectThatIsGivenTwiceTheLastCounts) {
  const std::string node = R"({"kind":"Node","metadata":{"name":"a"},"spec":{"unschedulable":)";
  write("d/1.json", node + "true}}" + pod("a") + pod("b"));
  write("d/2.json", "\n " + node + "false}}" + pod("c") + pod("a") + pod("b"));
  const Snapshot snapshot = read({(folder_ / "d").string()});
  EXPECT_EQ(errors(snapshot), "");
  ASSERT_EQ(snapshot.nodes.size(), 1U);
  EXPECT_FALSE(snapshot.nodes[0].unschedulable);
  EXPECT_EQ(names(snapshot), "c a b ");
  ASSERT_EQ(snapshot.warnings.size(), 2U);
  EXPECT_EQ(snapshot.warnings[0].message.substr(0, 18), "Node a is also at ");
  const std::string end = ", and another one is there twice: the last one counts";
  EXPECT_TRUE(snapshot.warnings[1].message.ends_with(end)) << snapshot.warnings[1].message;

  const std::string deployment =
      "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {replicas: ";
  const Snapshot scaled =
      read({write("web.yaml", deployment + "2}\n---\nkind: Pod\nmetadata: {name: x}\n---\n" +
                                  deployment + "7}")});
  EXPECT_EQ(names(scaled), "x web ");
  ASSERT_EQ(scaled.workloads.size(), 1U);
  EXPECT_EQ(scaled.workloads[0].replicas, 7);
  EXPECT_EQ(scaled.workloads[0].pod, &scaled.pods[1]);
}

TEST_F(SnapshotFiles, TellsObjectsOfOneNameApart) {
  const std::string workloads =
      "kind: Pod\nmetadata: {name: a}\n---\nkind: Pod\nmetadata: {name: a, namespace: shop}\n---\n"
      "kind: Deployment\napiVersion: apps/v1\nmetadata: {name: a}\n---\n"
      "kind: ReplicaSet\napiVersion: apps/v1\nmetadata: {name: a}\n---\n"
      "kind: Job\napiVersion: batch/v1\nmetadata: {name: a}\n---\n"
      "kind: Pod\nmetadata: {generateName: a-}\n---\nkind: Pod\nmetadata: {generateName: a-}\n";
  const Snapshot snapshot = read({write("all.yaml", workloads)});
  EXPECT_EQ(errors(snapshot), "");
  EXPECT_EQ(snapshot.pods.size(), 7U);
}

TEST_F(SnapshotFiles, SaysHowAFileIsPacked) {
  const std::pair<std::string, std::string> formats[] = {
      {"PK\x03\x04", "zip"}, {"BZh91AY", "bzip2"}, {"\xFD\x37zXZ", "xz"}, {"(\xB5/\xFD", "zstd"}};
  for (const auto& [begin, name] : formats) {
    EXPECT_EQ(errors(read({write("packed", begin + std::string(700, '\x01'))})),
              "packed:1:1: is packed by " + name + ": unpack it first");
  }
  const std::string tar =
      "must-gather/" + std::string(245, '\0') + "ustar" + std::string(600, '\0');
  EXPECT_EQ(errors(read({write_gzip("must-gather.tgz", tar)})),
            "must-gather.tgz:1:1: is packed by tar: unpack it first");
}

TEST_F(SnapshotFiles, CountsBytesAsProgress) {
  const std::string one = write("one.json", pod("a"));
  const std::string packed = write_gzip("two.json.gz", pod("b"));
  Progress progress;
  SnapshotInputs inputs;
  inputs.files = {one, packed};
  EXPECT_EQ(names(read_snapshot(inputs, kDefaultSemantics, &progress)), "a b ");
  EXPECT_EQ(progress.total, fs::file_size(one) + fs::file_size(packed));
  EXPECT_EQ(progress.done, progress.total);
  inputs.files = {one, "/dev/null"};
  Progress unknown;
  read_snapshot(inputs, kDefaultSemantics, &unknown);
  EXPECT_EQ(unknown.total, 0U);
  EXPECT_EQ(unknown.done, fs::file_size(one));
}

// A chart's folder has files that are empty with some values.
TEST_F(SnapshotFiles, PassesOverFilesWithoutObjects) {
  write("d/1.yaml", "");
  write("d/2.yaml", "# Source: chart/templates/none.yaml\n---\n# nothing\n---\n");
  write("d/3.json", " \n");
  const std::string folder = (folder_ / "d").string();
  EXPECT_EQ(errors(read({folder})),
            "d/3.json:2:1: expected at least one Kubernetes object, got none");
  write("d/2b.yaml", pod("a"));
  EXPECT_EQ(errors(read({folder})), "");
  EXPECT_EQ(names(read({folder})), "a ");
}

TEST_F(SnapshotFiles, TellsWhatCannotBeRead) {
  write("empty/x.txt", "");
  EXPECT_EQ(errors(read({(folder_ / "none.json").string(), (folder_ / "empty").string()})),
            "none.json:0:0: cannot be opened: No such file or directory\n"
            "empty:0:0: expected files that end in .json, .yaml or .yml, got a folder without any; "
            "with -R folders below it count, too");
}

TEST_F(SnapshotFiles, ReadsStandardInput) {
  const std::string path = write("in.json", pod("a"));
  ASSERT_NE(std::freopen(path.c_str(), "r", stdin), nullptr);
  const Snapshot snapshot = read({"-"});
  EXPECT_EQ(names(snapshot), "a ");
  EXPECT_EQ(snapshot.pods[0].place.file, "-");
}

// A fake kubectl, first in PATH.
class SnapshotCluster : public SnapshotFiles {
 protected:
  SnapshotCluster() : path_(getenv("PATH")) {}
  ~SnapshotCluster() override { setenv("PATH", path_.c_str(), 1); }

  void set_kubectl(const std::string& script) {
    const std::string path = write("bin/kubectl", "#!/bin/sh\n" + script);
    fs::permissions(path, fs::perms::owner_all);
    setenv("PATH", ((folder_ / "bin").string() + ":" + path_).c_str(), 1);
  }

  std::string path_;
};

TEST_F(SnapshotCluster, RunsKubectlWithoutAShell) {
  set_kubectl("printf '%s\\n' \"$@\" >> '" + (folder_ / "arguments").string() + "'\ncat <<'END'\n" +
              pod("live") + "END\n");
  SnapshotInputs inputs;
  inputs.context = "a b; $(c)";
  inputs.kubeconfig = "/x y";
  const Snapshot snapshot = read_snapshot(inputs, kDefaultSemantics);
  EXPECT_EQ(lines(snapshot.errors), "");
  EXPECT_EQ(names(snapshot), "live ");
  EXPECT_EQ(snapshot.pods[0].place.file, "kubectl");
  std::ifstream file(folder_ / "arguments");
  const std::string arguments{std::istreambuf_iterator<char>(file), {}};
  EXPECT_EQ(arguments,
            "--kubeconfig=/x y\n--context=a b; $(c)\nget\n" + std::string(kClusterKinds) +
                "\n--all-namespaces\n--output=json\n"
                "--kubeconfig=/x y\n--context=a b; $(c)\nget\n--raw\n/apis/resource.k8s.io/v1\n");
  // Missing objects do not exist.
  EXPECT_TRUE(snapshot.present.services);
  EXPECT_FALSE(snapshot.surroundings.storage.unknown.claims);
}

TEST_F(SnapshotCluster, TellsHowKubectlEnded) {
  const std::string command = "kubectl:0:0: kubectl get " + std::string(kClusterKinds) +
                              " --all-namespaces --output=json: ";
  set_kubectl("echo '{\"kind\":\"List\",\"items\":['\nexit 3\n");
  EXPECT_EQ(lines(read({}).errors), command + "exit status 3");
  set_kubectl("kill -9 $$\n");
  EXPECT_EQ(lines(read({}).errors), command + "ended by signal 9");
  setenv("PATH", folder_.c_str(), 1);
  EXPECT_EQ(lines(read({}).errors), "kubectl:0:0: cannot run kubectl: No such file or directory");
}

// kubectl prints what it may list, reports the rest and fails.
TEST_F(SnapshotCluster, AnswersWithoutWhatNobodyMayList) {
  set_kubectl("cat <<'END'\n{\"kind\":\"Node\",\"metadata\":{\"name\":\"n\"}}\n" + pod("live") +
              "END\necho 'Error from server (Forbidden): services is forbidden' >&2\nexit 1\n");
  const Snapshot snapshot = read({});
  EXPECT_EQ(lines(snapshot.errors), "");
  EXPECT_EQ(names(snapshot), "live ");
  ASSERT_EQ(snapshot.record.gaps.size(), 1U);
  EXPECT_EQ(snapshot.record.gaps[0].reason, GapReason::kForbiddenKinds);
  EXPECT_EQ(snapshot.record.gaps[0].message, "listing services is forbidden");
  EXPECT_FALSE(snapshot.present.services);
  EXPECT_TRUE(snapshot.surroundings.storage.unknown.claims);
}

// For a kind that the API server lacks, kubectl prints nothing, not even the other kinds.
TEST_F(SnapshotCluster, AsksForDevicesOnTheirOwn) {
  const std::string gpu = R"({"kind":"Pod","metadata":{"name":"gpu"},"spec":{"containers":[)"
                          R"({"name":"c","resources":{"limits":{"example.com/gpu":"1"}}}]}})";
  set_kubectl("case \"$*\" in *resource.k8s.io*) exit 1;; esac\ncat <<'END'\n" + gpu + "\nEND\n");
  const Snapshot snapshot = read({});
  EXPECT_EQ(lines(snapshot.errors), "");
  EXPECT_EQ(names(snapshot), "gpu ");
  EXPECT_EQ(
      lines(snapshot.warnings),
      "kubectl:0:0: kubectl get --raw /apis/resource.k8s.io/v1: exit status 1: DRA devices are "
      "not considered");
  EXPECT_TRUE(snapshot.present.services);
}

// Does not wait for the end of unreadable output.
TEST_F(SnapshotCluster, StopsAKubectlThatPrintsNonsense) {
  set_kubectl("while :; do echo '{\"kind\":\"Pod\"}{\"kind\":\"Pod\"} nonsense nonsense'; done\n");
  const Snapshot snapshot = read({});
  ASSERT_FALSE(snapshot.errors.empty());
  EXPECT_EQ(snapshot.errors[0].message, "expected an object, got \"nonsense nonsense\"");
}

}  // namespace
}  // namespace tightfit::snapshot_test
