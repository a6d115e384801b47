# Gives each member of the StatefulSet search a zone of its own, so that packing cannot cost its quorum.
(.items[] | select(.kind == "Pod" and .metadata.labels.app == "search") | .spec.topologySpreadConstraints)
  = [{maxSkew: 1, minDomains: 3, topologyKey: "topology.kubernetes.io/zone", whenUnsatisfiable: "DoNotSchedule",
      labelSelector: {matchLabels: {app: "search"}}}]
