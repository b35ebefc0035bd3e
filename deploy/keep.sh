# The daemons of one container of docker-compose.yml. entrypoint.sh runs each of them below `keep`, and the commands of
# `wherry … --compose` source this file to call the functions after it.

# Every container has a /dev/shm of its own, which is writable and empty at each start. For a daemon NAME it holds:
#   NAME.state  what `keep` knows of it       NAME.held  it stays down
#   NAME.now    it starts without a back-off  NAME.flags flags in the place of those of entrypoint.sh
# `faults` has the records of its faults, and their hits.
state=/dev/shm/wherry

now() {
  date -u +%Y-%m-%dT%H:%M:%S.%3NZ
}

# Sets `ticks` to the hundredths of a second since the kernel started.
read_ticks() {
  read -r ticks _ </proc/uptime
  ticks=${ticks%.*}${ticks#*.}
}

# How many processes of this container the kernel has killed for lack of memory.
memory_kills() {
  cat /sys/fs/cgroup/memory.events /sys/fs/cgroup/memory/memory.oom_control 2>/dev/null | sed -n 's/^oom_kill //p'
}

# note LEVEL MESSAGE FIELDS: adds a line to the daemon's log, in the format of Wherry's daemons
note() {
  echo "{\"level\":$1,\"time\":\"$(now)\",\"component\":\"$kind\",$3,\"msg\":\"$2\"}"
}

# publish PID IS_BACKING_OFF
publish() {
  echo "$1 $2 $restarts ${started:--}" >"$state/$member.new"
  mv "$state/$member.new" "$state/$member.state"
}

# keep NAME KIND COMMAND…: runs the command, and again whenever it ends, until this shell gets TERM or INT
keep() {
  member=$1 kind=$2 ending= child= restarts=0 delay=0 started=
  shift 2
  trap 'ending=yes; { kill "$child" && kill -CONT "$child"; } 2>/dev/null || :' TERM INT
  while [ -z "$ending" ]; do
    if [ -e "$state/$member.held" ]; then
      sleep 0.1 || :
      continue
    fi
    rm -f "$state/$member.now" "$state/$member.oom"
    kills=$(memory_kills)
    started=$(now)
    read_ticks
    began=$ticks
    "$@" 2>&1 &
    child=$!
    publish "$child" no
    # `halt` may have read the state before it had this process.
    if [ -e "$state/$member.held" ]; then kill -KILL "$child" || :; fi
    code=0
    wait "$child" 2>/dev/null || code=$?
    [ -z "$ending" ] || break
    if [ ! -e "$state/$member.held" ]; then back_off; fi
    publish 0 no
  done
  # A trap ends the first wait before the program has ended.
  wait "$child" 2>/dev/null || :
}

# After a daemon has exited by itself. With fault injection it waits as on "wherry up", so that experiments mean the same.
back_off() {
  reason=Error
  if [ "$code" = 137 ] && { [ -e "$state/$member.oom" ] || [ "$(memory_kills)" != "$kills" ]; }; then reason=OOMKilled; fi
  read_ticks
  if [ "${WHERRY_FAULT_INJECTION:-}" = true ]; then
    delay=$((delay == 0 || ticks - began > 60000 ? 10 : delay * 2))
    delay=$((delay > 300 ? 300 : delay))
  elif [ "$role" = worker ]; then
    delay=1
  fi
  publish 0 yes
  note 50 'exited by itself' "\"code\":$code,\"reason\":\"$reason\",\"delayMs\":$((delay * 1000))"
  if [ "$delay" = 0 ]; then
    note 30 'restarting after a back-off' '"by":"Docker"'
    exit "$code"
  fi
  due=$((ticks + delay * 100))
  while [ "$ticks" -lt "$due" ]; do
    if [ -n "$ending" ] || [ -e "$state/$member.held" ] || [ -e "$state/$member.now" ]; then return 0; fi
    sleep 0.1 || :
    read_ticks
  done
  restarts=$((restarts + 1))
  note 30 'restarting after a back-off' "\"restarts\":$restarts,\"by\":\"keep.sh\""
}

# read_state NAME: sets `pid`, which is 0 without a process, and the other fields of `publish`
read_state() {
  pid=0 is_backing_off=no restarts=0 started=-
  if [ -e "$state/$1.state" ]; then read -r pid is_backing_off restarts started <"$state/$1.state"; fi
}

# report NAME…: for each a line "NAME PID IS_BACKING_OFF RESTARTS STARTED STATE KIBIBYTES". It starts no process.
report() {
  for member; do
    read_state "$member"
    letter=X kibibytes=0
    while read -r key value _; do
      case $key in
        State:) letter=$value ;;
        RssAnon:) kibibytes=$value && break ;;
      esac
    done 2>/dev/null <"/proc/$pid/status" || :
    echo "$member $pid $is_backing_off $restarts $started $letter $kibibytes"
  done
}

# signal NAME SIGNAL: does nothing if the daemon has no process
signal() {
  read_state "$1"
  if [ "$pid" != 0 ]; then kill "-$2" "$pid" 2>/dev/null || :; fi
}

# halt NAME SIGNAL: ends a daemon, which stays down until `launch`. As on "wherry up", it is killed after 12 s.
halt() {
  : >"$state/$1.held"
  signal "$1" "$2"
  signal "$1" CONT
  read_ticks
  due=$((ticks + 1200))
  while [ "$pid" != 0 ] || [ "$is_backing_off" = yes ]; do
    sleep 0.02
    read_ticks
    if [ "$ticks" -gt "$due" ]; then signal "$1" KILL; fi
    read_state "$1"
  done
}

# launch NAME: returns when `keep` has started a process, unless one runs
launch() {
  read_state "$1"
  before=$started
  rm -f "$state/$1.held"
  [ "$pid" = 0 ] || return 0
  : >"$state/$1.now"
  while [ "$started" = "$before" ]; do
    sleep 0.02
    read_state "$1"
  done
}

# get PORT PATH SECONDS: prints the whole HTTP response from this container's loopback. wget hides that of a failure.
get() {
  timeout "$3" busybox nc 127.0.0.1 "$1" -e sh -c 'printf "GET %s HTTP/1.0\r\n\r\n" "$0"; cat >&3' "$2" 3>&1
}
