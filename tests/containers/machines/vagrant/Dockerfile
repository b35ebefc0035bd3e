# A machine as a box for Vagrant's Docker provider. It has the packages and programs that a VM would download.
ARG MACHINE
FROM ${MACHINE}
RUN apt-get -q update && apt-get -q -y --no-install-recommends install keepalived
COPY key.pub /etc/ssh/authorized_keys/vagrant
RUN useradd --create-home --shell /bin/bash vagrant && \
    echo 'vagrant ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/vagrant && \
    chmod 644 /etc/ssh/authorized_keys/vagrant && ssh-keygen -A && \
    mkdir -p /opt/wherry/bin && ln -s /usr/local/lib/wherry-programs/node /opt/wherry/bin/ && \
    printf 'WHERRY_RELEASE_MIRROR=file:///nonexistent\nKUBEADM_FLAGS=--ignore-preflight-errors=SystemVerification,NumCPU\n' | \
      sed 's/^/export /' >/etc/profile.d/box.sh
# The kernel is the host's: its modules and swap stay as they are, and it may grant no CAP_SYS_RESOURCE.
RUN ln -s /bin/true /usr/local/sbin/modprobe && ln -s /bin/true /usr/local/sbin/swapoff && \
    mkdir /etc/systemd/system/containerd.service.d && \
    printf '[Service]\nExecStartPre=sed -i -e "%s" -e "%s" /etc/containerd/config.toml\n' \
      '/^restrict_oom_score_adj/s/false/true/' \
      "s|^BinaryName = .*|BinaryName = '/usr/local/lib/wherry-programs/restricted-runc'|" \
      >/etc/systemd/system/containerd.service.d/box.conf
