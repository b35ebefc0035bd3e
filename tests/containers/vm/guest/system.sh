#!/bin/sh
# Gives a Debian tree the users and the network of a guest. It runs inside the tree, on the host (enter.sh).
set -eu

useradd --create-home --shell /bin/bash member
echo 'member ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/member
for user in root member; do
  home=$(getent passwd $user | cut -d: -f6)
  install -d -m 0700 -o $user "$home/.ssh"
  install -m 0600 -o $user /tmp/key.pub "$home/.ssh/authorized_keys"
done
rm /etc/hostname
: >/etc/machine-id

# As under Vagrant, eth0 is behind NAT and has the default route, and eth1 links the machines. Nothing outside answers.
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
for number in 1 2 3; do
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
# What costs minutes under emulation and has no bearing on containers.
systemctl mask systemd-firstboot ldconfig getty@tty1 serial-getty@ttyS0 getty-static apt-daily.timer apt-daily-upgrade.timer dpkg-db-backup.timer fstrim.timer
mkdir -p /etc/systemd/system-generators
for generator in ssh sysv gpt-auto; do ln -s /dev/null /etc/systemd/system-generators/systemd-$generator-generator; done
find /etc/apparmor.d -maxdepth 1 -type f ! -name runc ! -name busybox ! -name unprivileged_userns -delete
