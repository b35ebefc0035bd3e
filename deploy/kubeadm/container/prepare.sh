#!/bin/sh
# What the image has in addition to a VM. A machine shares its host's kernel, so nothing in it may manage devices,
# modules, the clock or kernel settings.
set -eu
here=$(dirname "$0")

systemctl mask \
  console-getty.service getty.target timers.target e2scrub_reap.service kmod-static-nodes.service modprobe@.service \
  dev-hugepages.mount proc-sys-fs-binfmt_misc.automount proc-sys-fs-binfmt_misc.mount sys-fs-fuse-connections.mount \
  sys-kernel-config.mount sys-kernel-debug.mount sys-kernel-tracing.mount tmp.mount \
  systemd-binfmt.service systemd-firstboot.service systemd-journald-audit.socket systemd-logind.service \
  systemd-modules-load.service systemd-networkd.service systemd-pstore.service systemd-random-seed.service \
  systemd-remount-fs.service systemd-repart.service systemd-sysctl.service systemd-timesyncd.service \
  systemd-udevd.service systemd-udev-trigger.service
# Only the balancer's container runs it.
systemctl disable haproxy.service
cp "$here/wherry-compose.service" /usr/lib/systemd/system/
systemctl enable wherry-compose.service

mkdir -p /etc/systemd/system.conf.d /etc/systemd/journald.conf.d /etc/tmpfiles.d /var/log/journal /root/.kube
# containerd's shims ignore SIGTERM, and a shutdown waits this long for them.
printf '[Manager]\nDefaultTimeoutStopSec=5s\n' >/etc/systemd/system.conf.d/wherry.conf
printf '[Journal]\nReadKMsg=no\nAudit=\nSystemMaxUse=200M\n' >/etc/systemd/journald.conf.d/wherry.conf
# A manifest that was moved to /tmp is still there after a restart.
echo 'd /tmp 1777 root root -' >/etc/tmpfiles.d/tmp.conf
# The Dockerfile sets the variable. These pass it on to ssh's sessions, to sudo and to "su -".
echo 'Defaults:root env_keep += KUBECONFIG' >/etc/sudoers.d/wherry
chmod 440 /etc/sudoers.d/wherry
echo "export KUBECONFIG=\"\${KUBECONFIG-$KUBECONFIG}\"" >>/root/.profile
# "wherry up" polls with it, and BIND's takes longer to start.
ln -sf "$(command -v busybox)" /usr/local/bin/nslookup
# A host's AppArmor profiles attach by path, also in a privileged container, where the programs then fail. AppArmor 5 or
# Ubuntu has profiles for these, and none for a copy.
for program in curl dig free hostname locale lsblk lsof nc ping ssh-keyscan systemd-detect-virt tar tcpdump who; do
  cp --preserve=all /usr/bin/$program /usr/local/bin/
done
completions=/usr/share/bash-completion/completions
for program in kubectl kubeadm crictl helm; do
  if command -v $program >/dev/null; then $program completion bash >$completions/$program; fi
done
# A link works in scripts too, where an alias does not.
ln -sf /usr/bin/kubectl /usr/local/bin/k
printf '. %s/kubectl\ncomplete -o default -F __start_kubectl k\n' $completions >$completions/k

# ssh-keys.sh makes the files that these name, and then starts sshd.
mkdir -p /usr/lib/systemd/system/ssh.service.d
printf '[Unit]\nConditionPathExists=/etc/ssh/ssh_host_ed25519_key\n' >/usr/lib/systemd/system/ssh.service.d/wherry.conf
cat >/etc/ssh/sshd_config.d/wherry.conf <<END
HostKey /etc/ssh/ssh_host_ed25519_key
HostCertificate /etc/ssh/ssh_host_ed25519_key-cert.pub
AuthorizedKeysFile .ssh/authorized_keys /etc/ssh/authorized_keys/%u
Match User root
  SetEnv KUBECONFIG=$KUBECONFIG
END
cat >/etc/ssh/ssh_config.d/wherry.conf <<END
Match localuser root
  IdentityFile /etc/ssh/cluster_key
  # Naming one file turns the default ones off.
  IdentityFile ~/.ssh/id_ed25519
  IdentityFile ~/.ssh/id_ecdsa
  IdentityFile ~/.ssh/id_rsa
END

rm -f /etc/containerd/config.toml.~* /var/lib/dbus/machine-id
# An empty file tells boot.sh that this is the first boot.
: >/etc/machine-id
