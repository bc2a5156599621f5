#!/bin/bash
# Applies the frr.conf that the speaker writes to the FRR daemons. It runs in a container of FRR's image, which has bash and
# no Node, and shares a volume with the speaker, which sends SIGHUP after each change:
#
#   frr.conf      the whole configuration
#   frr.update    vtysh commands from one frr.conf to the next where only routes differ: far quicker than a reload.
#                 The first lines name both, as `! from SHA-256` and `! to SHA-256`
#   reloader.pid  where the speaker sends the signal
#   .status       `<unix seconds> success` or `<unix seconds> failure`, of the last reload
#   .report       `<SHA-256 of frr.conf> success`, `refused` (nothing has changed) or `failure`, a number that no other
#                 report has, and below that what FRR said
#   .sessions     what vtysh says of the BGP and BFD sessions
set -u
volume="${SHARED_VOLUME:-/etc/frr_reloader}"
pid_file="$volume/reloader.pid"
conf="$volume/frr.conf"
update="$volume/frr.update"
bgpd_pid=/var/run/frr/bgpd.pid
log_file=/etc/frr/frr.log
rm -rf "$volume"/.work.*
work="$(mktemp -d "$volume/.work.XXXXXX")" # nothing else may be writable
applied='' # SHA-256 of the frr.conf that FRR has
wanted=''
napping=''
reports=0
vtysh='' # the process ID of the one that stays open
asked=0

redacted() { sed 's/password.*/password <retracted>/'; }

# reasons FILE: why it failed, out of all that FRR's programs said. They repeat themselves, and list what they did.
reasons() {
  sed -e "/^[0-9-]* [0-9:,]* /d; /^[[ ]'/d; /^vtysh (exec file)/d; /^ *$/d" -e 's/^line [0-9]*: //' "$1" |
    awk '!seen[$0]++' | head -n 10 | redacted
}

# publish FILE: puts FILE.new in its place at once, so that no reader sees half of it.
publish() { mv "$volume/$1.new" "$volume/$1"; }

# finish SUM success|refused|failure
finish() {
  case "$2" in
    success) applied="$1" ;;
    failure) applied='' ;;
  esac
  reports=$((reports + 1))
  {
    printf '%s %s %(%s)T.%s.%s\n' "$1" "$2" -1 $$ "$reports"
    [ "$2" = success ] || { reasons "$work/said" && vtysh -c 'show version' | sed -n '1s/^FRRouting \([^ ]*\).*/(FRR \1)/p'; }
  } >"$volume/.report.new"
  publish .report
  printf '%(%s)T %s' -1 "${2/refused/failure}" >"$volume/.status.new"
  publish .status
}

# This vtysh stays: it answers in a hundredth of the time that a new one takes to start on a busy node.
open_vtysh() {
  close_vtysh
  coproc VTYSH { exec env VTYSH_HISTFILE=/dev/null vtysh 2>&1; }
  vtysh="$VTYSH_PID"
  exec {to_vtysh}>&"${VTYSH[1]}" {from_vtysh}<&"${VTYSH[0]}"
}

close_vtysh() {
  [ -n "$vtysh" ] || return
  kill "$vtysh" 2>/dev/null && wait "$vtysh" 2>/dev/null
  exec {to_vtysh}>&- {from_vtysh}<&-
  vtysh=''
}

# ask COMMANDS: fails if vtysh refuses one. It prints what it reads, so it has done all when it prints the mark.
ask() {
  local line mark="! done $((++asked))"
  [ -n "$vtysh" ] && printf '%s\n' "$1" "$mark" >&"$to_vtysh" || return 1
  : >"$work/said"
  while read -r -t 10 line <&"$from_vtysh"; do
    case "$line" in
      *"$mark"*) [ ! -s "$work/said" ] && return || return 1 ;;
      %* | *' is not running'*) echo "$line" >>"$work/said" ;;
    esac
  done
  close_vtysh
  return 1
}

# Applies frr.update, if it begins with the configuration that FRR has.
apply_update() {
  local lines
  mapfile -t lines <"$update" || return
  [ -n "$applied" ] && [ "${lines[0]:-}" = "! from $applied" ] || return
  # A longer one would fill the pipes in both directions.
  if [ ${#lines[@]} -le 200 ]; then
    ask "$(printf '%s\n' "${lines[@]}")" || return
  else
    vtysh <"$update" >"$work/said" 2>&1 && ! grep -qE '^%| is not running' "$work/said" || return
  fi
  finish "${lines[1]#! to }" success
}

# vtysh knows each command, but not which of them go together. bgpd does, and can test a file without taking it over.
is_valid() {
  vtysh -C -f "$work/frr.conf" >"$work/said" 2>&1 || return
  /usr/lib/frr/bgpd -C -S -n -Z -p 0 -i "$work/bgpd.pid" --vty_socket "$work" -f "$work/frr.conf" >"$work/tested" 2>&1
  # It also logs the lines of other daemons, and `graceful-restart`, which it takes only when it is connected to zebra.
  sed -nE '/ graceful-restart/d
    s/.* on config line [0-9]+: *((no )?(router bgp|bgp|neighbor|network|address-family) .*)/\1/p' "$work/tested" >"$work/said"
  [ -s "$work/said" ] || return 0
  grep '^%' "$work/tested" >>"$work/said"
  return 1
}

# Some releases of FRR show this setting with its default. frr-reload.py would see a difference at every reload, and reset the session.
spell_as_shown() {
  grep -q ' ebgp-multihop$' "$work/frr.conf" || return
  ! vtysh -c 'show running-config' | grep -q ' ebgp-multihop 255$' || sed -i 's/ ebgp-multihop$/& 255/' "$work/frr.conf"
}

# In the Pods of upstream's 0.14 and 0.15, FRR starts with a log file. Its container prints that file, and ends if there is none.
keep_log_file() {
  grep -q "^log file $log_file" /etc/frr/frr.conf || return
  sed -i "s|^log stdout |log file $log_file |" "$work/frr.conf"
}

apply() {
  spell_as_shown
  keep_log_file
  python3 /usr/lib/frr/frr-reload.py --reload --overwrite --stdout "$work/frr.conf" >"$work/said" 2>&1
}

reload() {
  local start sum
  if apply_update 2>/dev/null; then
    echo "FRR routes updated successfully!"
    ask 'write memory' # a restarted FRR starts from its own file
    return
  fi
  start="$SECONDS"
  cp "$conf" "$work/frr.conf" || return
  read -r sum _ < <(sha256sum "$work/frr.conf")
  echo "Checking the configuration file syntax"
  if ! is_valid; then
    redacted <"$work/said"
    echo "Syntax error spotted: aborting.. $((SECONDS - start)) seconds"
    finish "$sum" refused
    return
  fi
  echo "Applying the configuration file"
  # It says everything to FRR twice, and FRR refuses some of that the second time, as `graceful-restart`. Then nothing is
  # left to do, and the next attempt succeeds.
  if ! apply && ! apply; then
    redacted <"$work/said"
    echo "Failed to fully apply configuration file $((SECONDS - start)) seconds"
    finish "$sum" failure
    return
  fi
  redacted <"$work/said"
  # FRR would look at routes with new filters only seconds later.
  open_vtysh
  ask "$(sed -nE 's/^router bgp [0-9]+( vrf [^ ]+)?$/clear bgp\1 * soft out/p' "$work/frr.conf")"
  echo "FRR reloaded successfully! $((SECONDS - start)) seconds"
  finish "$sum" success
}

# In a change from frr-k8s mode, its idle bfdd still has the BFD ports. Both daemons set SO_REUSEPORT, so Linux picks one of them for
# each peer, and FRR starts no BGP session without BFD. This makes Linux pick the second socket of each port, which is ours.
take_bfd_ports() {
  python3 - <<'END'
import ctypes, os, socket, struct
SO_ATTACH_REUSEPORT_CBPF = 51
second = ctypes.create_string_buffer(struct.pack('HBBI', 0x06, 0, 0, 1))  # ret #1
for family, table in (socket.AF_INET, '/proc/net/udp'), (socket.AF_INET6, '/proc/net/udp6'):
    rows = [line.split() for line in open(table)] if os.path.exists(table) else []
    for port in 3784, 3785, 4784:
        users = [int(row[7]) for row in rows if row[1].endswith(':%04X' % port)]
        if len(users) < 2:
            continue
        with socket.socket(family, socket.SOCK_DGRAM) as member:  # the program stays with the group when this member leaves
            os.fchown(member.fileno(), users[0], -1)
            if family == socket.AF_INET6:
                member.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 1)
            member.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            member.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEPORT, 1)
            member.bind(('', port))
            member.setsockopt(socket.SOL_SOCKET, SO_ATTACH_REUSEPORT_CBPF, struct.pack('HP', 1, ctypes.addressof(second)))
END
}

# pause SECONDS: waits for a line that never comes. Starting `sleep` would cost more than all other work of an idle reloader.
pause() { read -r -t "$1" <&"$silence" || true; }

# Publishes the sessions, and prints whether FRR has `none`, all are `up`, or some are `down`.
query_sessions() {
  local state=down
  # Without -d vtysh also connects to mgmtd. When it disconnects, FRR 10 loses the change that another vtysh is making.
  if vtysh -d bgpd -c 'show bgp vrf all neighbors json' >"$volume/.sessions.new"; then
    grep -q '"bgpState"' "$volume/.sessions.new" && state=up || state=none
  fi
  if grep -q '^ *neighbor .* bfd' "$conf"; then
    vtysh -d bfdd -c 'show bfd peers json' >>"$volume/.sessions.new" || state=down
  fi
  ! grep -qE '"bgpState": *"[^E]|"status": *"[^uU]' "$volume/.sessions.new" || state=down
  publish .sessions
  echo "$state"
}

# Each query starts vtysh, which is expensive. It is made within 3 s after a change of the configuration and while a session is
# down, every 9 s while all are up, and not at all without a neighbor. Only the speaker's status needs it: frr-metrics asks FRR itself.
watch_sessions() {
  local has_ports='' state=down pauses=0 report='' queried_report=''
  while pause 3 && kill -0 $$; do
    if [ -z "$has_ports" ] && [ -S /var/run/frr/bfdd.vty ]; then
      has_ports=1
      take_bfd_ports
    fi
    [ ! -f "$volume/.report" ] || read -r report <"$volume/.report"
    if [ "$report" = "$queried_report" ]; then
      case "$state" in
        none) continue ;;
        up) [ $((++pauses)) -ge 3 ] || continue ;;
      esac
    fi
    queried_report="$report"
    state="$(query_sessions 2>/dev/null)"
    pauses=0
  done
}

leave() {
  echo "Caught an exit signal.."
  rm -rf "$pid_file" "$work"
  kill "$watcher" $napping $vtysh 2>/dev/null
  exit 0
}

wake() {
  wanted=1
  [ -z "$napping" ] || kill "$napping" 2>/dev/null
}

# Whether bgpd is another process than the one that was `running`. Sets `daemon` to its ID.
has_frr_started() {
  daemon=''
  [ ! -f "$bgpd_pid" ] || read -r daemon <"$bgpd_pid"
  [ -n "$daemon" ] && [ "$daemon" != "$running" ]
}

# Returns when FRR has started or a signal comes, also one between the check and the wait.
nap() {
  while pause 2 && kill -0 $$ && ! has_frr_started; do :; done &
  napping=$!
  [ -n "$wanted" ] || wait "$napping" 2>/dev/null
  kill "$napping" 2>/dev/null
  napping=''
}

rm -f "$pid_file" "$volume/.report" "$volume/.sessions"
mkfifo "$work/silence"
exec {silence}<>"$work/silence"
watch_sessions &
watcher=$!
trap leave TERM INT
trap wake HUP
trap : PIPE # vtysh may end at any time
echo "PID is: $$, writing to $pid_file"
printf '%s' "$$" >"$pid_file.new"
publish reloader.pid

running=''
while true; do
  if has_frr_started; then # maybe without our last changes
    running="$daemon"
    applied=''
    [ -f "$conf" ] && wanted=1
  fi
  if [ -n "$wanted" ]; then
    wanted=''
    echo "Caught SIGHUP and acquired lock! Reloading FRR.."
    reload
  fi
  [ -n "$wanted" ] || nap
done
