#!/bin/sh
# Lets root log in from each machine of a cluster to each other. One key, which is made for the cluster, is root's
# identity and signs the machines' host keys. All of it is in /etc, which outlives the container.
#   ssh-keys.sh new        makes a key for a cluster, and prints it
#   ssh-keys.sh install    gives this machine the key on standard input
set -eu
umask 022
key=/etc/ssh/cluster_key
host_key=/etc/ssh/ssh_host_ed25519_key

case $1 in
  new)
    scratch=$(mktemp -d)
    trap 'rm -r "$scratch"' EXIT
    ssh-keygen -q -t ed25519 -N '' -C cluster -f "$scratch/key"
    cat "$scratch/key"
    ;;
  install)
    (umask 077 && cat >$key)
    public=$(ssh-keygen -y -f $key)
    mkdir -p /etc/ssh/authorized_keys
    echo "$public" >/etc/ssh/authorized_keys/root
    echo "@cert-authority * $public" >/etc/ssh/ssh_known_hosts
    [ -e $host_key ] || ssh-keygen -q -t ed25519 -N '' -f $host_key
    names=$(echo "$(hostname) $(hostname -I) localhost 127.0.0.1" | tr -s ' ' ,)
    ssh-keygen -q -s $key -h -I "$(hostname)" -n "$names" $host_key.pub
    systemctl restart ssh.service
    # Last, since it shows that this machine is done.
    echo "$public" >$key.pub
    ;;
esac
