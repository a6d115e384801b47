// Keeps this folder out of the archive that users of the module download.
module tightfit.dev/src/kube
