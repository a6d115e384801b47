// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "core/semantics.hpp"
#include "document/document.hpp"
#include "kube/admission.hpp"
#include "kube/byte_source.hpp"
#include "kube/object_document.hpp"
#include "kube/object_kinds.hpp"
#include "kube/object_stream.hpp"
#include "kube/snapshot.hpp"

namespace tightfit {

// Reads JSON objects fast and without error messages. It returns nothing for an object that is
// invalid or unusual, for example with a number beyond 64 bits: then use read_document
// (object_document.hpp). Otherwise the result is the same as that of read_document.
class ObjectDom {
 public:
  ObjectDom();
  ~ObjectDom();
  ObjectDom(const ObjectDom&) = delete;
  ObjectDom& operator=(const ObjectDom&) = delete;

  // It may read TextWindow::kPadding bytes after the end of `text`.
  std::optional<ReadObject> read(std::string_view text, std::string_view kind, Semantics semantics);

 private:
  struct Parser;
  std::unique_ptr<Parser> parser_;
};

// An object in the text that it was read from.
struct TextObject {
  const Document& document;
  const Value& value;
  const FieldPath& path;
  std::string_view kind;
  std::size_t item;       // its index in a list; 0 outside of a list
  std::string_view text;  // of the document
  const std::shared_ptr<const PositionFinder>& places;
};

// Adds the objects of inputs to a snapshot, and the errors in them.
class ObjectReader : public ObjectSink {
 public:
  ObjectReader(Semantics semantics, Snapshot& snapshot)
      : semantics_(semantics), snapshot_(snapshot) {}

  // Manifests in the next inputs that name no namespace get this one instead of "default".
  void set_namespace(const std::string& name) { namespace_ = name; }

  // Reads the objects of the next input; `name` is for FilePosition::file. `chosen`: the user named
  // this file, so it must contain objects. Other files in a folder may contain something else.
  void read(ByteSource& source, const std::string& name, bool chosen = true);
  // Call it after the last input. It completes pods with data from other objects. It adds a warning
  // for each kind of object that was skipped, for objects that cannot be read and for repeated
  // ones, and an error if there was no object at all. `complete`: an object that is not in the
  // input does not exist; otherwise it may just not have been listed.
  void finish(bool complete = false);

  std::optional<bool> json_if_whole(std::string_view text, const ObjectExtent& place) override;
  bool json(std::string_view text, const ObjectExtent& place) override;
  bool yaml(std::string_view text, const ObjectExtent& place) override;
  void fail(TextPosition position, std::string message) override {
    report(position, std::move(message));
  }

 protected:
  // Whether objects that do not belong in a snapshot go to read_other(). Otherwise they are skipped
  // with a warning.
  virtual bool reads_others() const { return false; }
  // Returns false to stop reading the input.
  virtual bool read_other(const TextObject& /*object*/) { return true; }

  // Called for each valid object before it is added.
  virtual void look_at(const TextObject& /*object*/) {}

  // Whether the input has a valid object of that kind. If so, invalid ones are left out with a
  // warning; otherwise they are an error.
  virtual bool has_kind(std::string_view kind) const;
  // Always returns true: reading can go on.
  bool leave_out(UnreadableObject object);
  // Gives the errors in an object their places in the input.
  std::vector<Finding> located(std::vector<Finding> errors, const PositionFinder& places) const;

  // Whether there may be more findings.
  bool report(Finding error);
  bool report(TextPosition position, std::string message) {
    return report({place_of(position), std::move(message)});
  }
  // Adds the object as a workload if it has the fields that autoscalers need.
  bool add_custom_workload(const TextObject& object);
  FilePosition place_of(TextPosition position) const {
    return {name_, position.line, position.column};
  }
  Semantics semantics() const { return semantics_; }
  std::string default_namespace() const { return namespace_.empty() ? "default" : namespace_; }

 private:
  struct Skipped {
    std::size_t count = 0;
    FilePosition first;
  };

  // A pod that other objects of the input may change.
  struct NewPod {
    SnapshotPod* pod = nullptr;
    AdmissionFields fields;
    bool created = false;
    std::optional<schedule::LabelSelector>
        selector;  // of the Deployment that the template belongs to
  };
  // A ReplicaSet of a Deployment, with the pod of its template.
  struct ReplicaSet {
    std::int64_t revision = 0;
    std::string hash;
    SnapshotPod pod;
  };
  // A claim to which the API server or a controller will still add something.
  struct OpenClaim {
    std::size_t place = 0;  // in the snapshot's storage
    bool created = false;
    bool names_its_class = false;
  };

  bool leave_out(const ReadObject& object, std::vector<Finding> findings);
  void warn_of_unreadable();
  bool read_exactly(const Document& document, std::string_view text, const ObjectExtent& place);
  bool read_value(const TextObject& object, bool listed);
  bool read_list(const TextObject& list);
  // `items`: the value of the field that should be the list.
  bool read_items(const TextObject& list, std::string_view field, const Value& items,
                  std::string_view kind);
  bool add(ReadObject object, TextPosition position, bool listed);
  void add_controller(const ReadObject& object);
  void add_storage(ReadObject object, bool listed);
  void complete_storage(bool complete);
  // As in the API server, a claim that names no class gets the default class.
  void complete_claims(bool complete);
  void add_pod(ReadObject object, bool listed);
  void add_workload(ReadObject object, TextPosition position);
  // Finds the ReplicaSet that the Deployment's pods belong to.
  void find_replica_set(const NewPod& added);
  void complete_pods();
  void skip(const std::string& kind, TextPosition position);

  Semantics semantics_;
  Snapshot& snapshot_;
  ObjectDom dom_;
  std::string name_;
  std::string namespace_;    // for manifests that name none; "": default
  TextPosition end_;         // of this input
  std::size_t objects_ = 0;  // of all inputs
  std::map<std::string, Skipped> skipped_;
  std::size_t unreadable_ = 0;  // of all inputs, also those that are not kept
  Admission admission_;
  std::vector<NewPod> new_pods_;
  std::map<std::pair<std::string, std::string>, std::vector<ReplicaSet>>
      replica_sets_;  // by Deployment
  std::vector<OpenClaim> open_claims_;
  std::string default_class_;  // the StorageClass for claims without one
};

// Objects reduced to the fields that are read here.

// Replaces names by made-up ones. The same name always gets the same replacement, so that
// references still work. Kubernetes' own words stay: kinds, operators, quantities, resources, and
// label keys of its domains.
class Redaction {
 public:
  // Replaces the value of `field`, or an item if the value is a list.
  std::string text(std::string_view field, std::string_view text);
  // Replaces the name of a member of the object at `field`.
  std::string member(std::string_view field, std::string_view name);

 private:
  std::string label_key(std::string_view key);
  // Replaces word by word, so that "web-7f" and "web" still share their first word.
  std::string name(std::string_view text);

  std::unordered_map<std::string, std::string> words_;
};

// Which parts are wanted, and the result.
struct ObjectParts {
  Redaction* redaction = nullptr;  // without it names stay
  std::string items;               // as JSON, an object a line
  std::string manifests;           // the same: pods and claims that the API server has not seen

  // The text of a List with all items, followed by the manifests.
  std::string list() const;
};

// Reads objects and keeps the text of the fields that it reads. Reading that text gives the same
// snapshot.
class PartsReader final : public ObjectReader {
 public:
  // `parts` outlives this.
  PartsReader(Semantics semantics, Snapshot& snapshot, ObjectParts& parts)
      : ObjectReader(semantics, snapshot), parts_(parts) {}

  // Always leaves the object to the exact reader, which has the values.
  std::optional<bool> json_if_whole(std::string_view /*text*/,
                                    const ObjectExtent& /*place*/) override {
    return std::nullopt;
  }

 protected:
  void look_at(const TextObject& object) override;

 private:
  ObjectParts& parts_;
};

}  // namespace tightfit
