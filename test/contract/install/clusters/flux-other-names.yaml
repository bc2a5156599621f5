# Our manifests would be installed beside these, so only the images can be replaced.
args: --yes --switch
parts: [former]
edits:
  Deployment controller: [{ op: replace, path: /metadata/name, value: metallb-controller }]
  DaemonSet speaker:
    - { op: add, path: /metadata/labels/kustomize.toolkit.fluxcd.io~1name, value: metallb }
