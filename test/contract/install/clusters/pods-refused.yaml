# A policy admits only known registries.
args: --switch --images ARCHIVE
parts: [former]
admission:
  unless: quay.io
  refusal: >-
    ValidatingAdmissionPolicy 'known-registries' with binding 'known-registries' denied request: images must come from a
    known registry
