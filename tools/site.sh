#!/usr/bin/env bash
# npm run docs: builds the manual as a web site in build/site, and serves it on this machine.
# With --build it only builds. SITE_BASE is the path under which the site will be published, such as /metallb/.
# SITE_REGISTRY and SITE_URL are the --registry and --url of the release whose names the commands get.
source "$(dirname "$0")/setup.sh"

[[ $# = 0 || $* = --build ]] || stop "unknown argument '$*': npm run docs takes only --build"
install_packages
install_locked tools/site
PATH="$PWD/tools/site/node_modules/.bin:$PATH"

node tools/site/copy-pages.ts
vitepress build tools/site
if [ $# = 0 ]; then
  # VitePress's own preview listens on all interfaces.
  exec vite preview --host 127.0.0.1 --outDir build/site --base "${SITE_BASE:-/}"
fi
