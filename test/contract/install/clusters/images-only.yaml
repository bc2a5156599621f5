# Only the images reach the node.
args: --images-only --images ARCHIVE
parts: [own-release]
