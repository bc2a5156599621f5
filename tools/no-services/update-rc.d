#!/bin/sh
# Registers an init script as disabled. One that is registered already stays as it is.
if [ "$2" = defaults ]; then set -- "$1" defaults-disabled; fi
exec /usr/sbin/update-rc.d "$@"
