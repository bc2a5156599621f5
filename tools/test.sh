#!/usr/bin/env bash
# npm test and its aliases. tools/test/main.ts has the arguments, and tools/test/parts.ts what they can name.
source "$(dirname "$0")/setup.sh"
install_packages
exec node tools/test/main.ts "$@"
