#!/usr/bin/env bash
# npm run fuzz: installs Jazzer.js on first use. tools/fuzz/run.ts has the arguments.
source "$(dirname "$0")/setup.sh"

install_packages
install_locked tools/fuzz

# The native addon of Jazzer.js needs glibc 2.38, and Debian 12 has 2.36. There it runs with the libraries of Debian 13.
if ! node -e 'require("./tools/fuzz/node_modules/@jazzer.js/fuzzer")' 2>/dev/null; then
  command -v apt-get >/dev/null || stop "Jazzer.js does not load: it needs glibc 2.38 or newer"
  (unpack_debian_13 libc-13 libc6 libstdc++6) || stop "the libraries of Debian 13 could not be unpacked: see the message above"
  FUZZ_LOADER=$(echo "$CACHE"/libc-13/usr/lib/*-linux-gnu/ld-linux-*)
  export FUZZ_LOADER
fi
node tools/fuzz/run.ts "$@"
