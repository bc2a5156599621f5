#!/bin/bash
# Stands in for the reloader of frr-k8s, which is no Go program. frr-k8s writes frr.conf and sends SIGHUP. Unlike our
# speaker, it then reads `running-config` and `last-error` beside `.status`, and shows them in the FRRNodeState.
cd /etc/frr_reloader || exit

# publish FILE: replaces the file with the standard input, without passwords. No reader sees half of it.
publish() {
  sed 's/password.*/password <retracted>/' >"$1.new"
  mv "$1.new" "$1"
}

apply() {
  python3 /usr/lib/frr/frr-reload.py --reload --overwrite --stdout frr.conf
}

reload() {
  local result=success output
  # FRR refuses some commands when frr-reload.py repeats them. The second attempt then has nothing left to do.
  output=$({ vtysh --dryrun --inputfile frr.conf && { apply || apply; }; } 2>&1) || result=failure
  [ $result = failure ] || output=''
  printf '%s' "$output" | publish last-error
  vtysh -c 'show running-config' | publish running-config
  printf '%(%s)T %s' -1 $result | publish .status
}

# A signal may have been lost while this container restarted.
is_wanted=true
trap 'is_wanted=true' HUP
trap exit TERM INT
printf '%s' $$ | publish reloader.pid

while true; do
  if $is_wanted && [ -f frr.conf ]; then
    is_wanted=false
    reload
  else
    # A signal interrupts `wait`, but not a command in the foreground.
    sleep 1 &
    wait $!
  fi
done
