#!/bin/sh
# Prints what a machine must not change on its host. What the engine makes for any container is left out.
set -eu

# The values that are left out change by themselves.
find /proc/sys -type f -perm -u=rw |
  grep -Ev '/(veth[0-9a-f]+|br-[0-9a-f]+|docker0)/|/(ns_last_pid|stat_refresh|stable_secret|tainted|perf_event_max_sample_rate)$' |
  sort | xargs grep -s '' | sed 's/^/sysctl /'
grep -sH '' /sys/module/nf_conntrack/parameters/hashsize /proc/sys/kernel/random/boot_id | sed 's/^/kernel /'
awk '{ print "hierarchy", $1, $2 }' /proc/cgroups
find /sys/fs/cgroup -maxdepth 3 \( -name 'docker*' -o -name user.slice \) -prune -o -type d \
  \( -name '*kube*' -o -name 'cri-*' -o -name k8s.io -o -name init.scope -o -name system.slice \) -print | sort | sed 's/^/cgroup /'
grep -Ev ' /(var/lib/docker|run/docker|run/user|run/credentials)' /proc/self/mountinfo | cut -d ' ' -f 4- | sort | sed 's/^/mount /'
find /dev -xdev \( -type b -o -type c \) -printf 'device %p %m %u %g\n' | sort
