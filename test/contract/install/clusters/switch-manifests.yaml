# Manifests without edits lose no setting.
args: --switch --images ARCHIVE
parts: [former]
