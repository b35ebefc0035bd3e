#!/bin/sh
# Turns a Debian tree with Wherry into the guest. It runs inside the tree, on the host (enter.sh).
set -eu

useradd --create-home --shell /bin/bash --groups docker member
echo 'member ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/member
for user in root member; do
  home=$(getent passwd $user | cut -d: -f6)
  install -d -m 0700 -o $user "$home/.ssh"
  install -m 0600 -o $user /tmp/key.pub "$home/.ssh/authorized_keys"
done
rm /etc/hostname
: >/etc/machine-id

# eth0 is qemu's user network, for ssh; nothing outside answers there. eth1 links the machines. See machine.ts.
cat >/etc/systemd/network/10-user.network <<END
[Match]
Name=eth0
[Network]
Address=10.0.2.15/24
Gateway=10.0.2.2
LinkLocalAddressing=no
# The resolver that systemd-resolved asks. It is resolver.service, below.
Address=198.51.100.53/32
DNS=198.51.100.53
END
for number in 1 2; do
  cat >/etc/systemd/network/20-link-$number.network <<END
[Match]
MACAddress=52:54:00:00:01:0$number
[Network]
Address=192.0.2.1$number/24
LinkLocalAddressing=no
END
done
cat >/etc/systemd/system/resolver.service <<END
[Service]
ExecStart=/usr/sbin/dnsmasq --keep-in-foreground --no-resolv --no-hosts --bind-dynamic --listen-address=198.51.100.53 --host-record=outside.test,203.0.113.7 --local=/#/
[Install]
WantedBy=multi-user.target
END
systemctl enable systemd-networkd resolver
# Each scenario sets Docker up and starts it (Machine.startDocker).
systemctl disable docker.service containerd firewalld
# What costs minutes under emulation and has no bearing on containers.
systemctl mask systemd-firstboot ldconfig getty@tty1 serial-getty@ttyS0 getty-static apt-daily.timer apt-daily-upgrade.timer dpkg-db-backup.timer fstrim.timer
mkdir -p /etc/systemd/system-generators
for generator in ssh sysv gpt-auto; do ln -s /dev/null /etc/systemd/system-generators/systemd-$generator-generator; done
find /etc/apparmor.d -maxdepth 1 -type f ! -name runc ! -name busybox ! -name unprivileged_userns -delete

ip link set lo up
dockerd --bridge=none --iptables=false --ip-forward=false --storage-driver=overlay2 >/tmp/dockerd.log 2>&1 &
engine=$!
if ! timeout 300 sh -c 'until docker version >/dev/null 2>&1; do sleep 1; done'; then
  cat /tmp/dockerd.log >&2
  exit 1
fi
wherry image samples
if [ -e /tmp/machine.tar ]; then docker load --input /tmp/machine.tar; fi
kill $engine
wait $engine
rm -rf /tmp/* /root/.cache /root/.wherry
