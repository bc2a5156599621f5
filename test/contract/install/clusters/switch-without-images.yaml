# This metallbctl knows no images, which a dry run does not need.
args: --switch --dry-run
isOfClone: true
parts: [former]
