#cloud-config
# Makes a new Debian or Ubuntu a node: docs/operate/vms.md. Fill in the settings, and give this file to every VM.
write_files:
  - path: /etc/default/wherry-vm
    content: |
      # The URL of the file that "npm pack" makes. Put it in single quotes if it has a "&".
      TARBALL=
      # The secret with which nodes join. Make one: echo $(openssl rand -hex 3).$(openssl rand -hex 8)
      TOKEN=
      # The address or name of the API. The first VM can do without it if it is the only control plane.
      ENDPOINT=
      # init, control-plane, worker, or bare, which runs no kubeadm. If empty, the host's name decides:
      # control-plane-1 runs "kubeadm init", control-plane-2 and so on join as control planes, and others as workers.
      ROLE=
      # For "wherry node install" and for kubeadm. Examples: '--interface eth1', '--ignore-preflight-errors NumCPU'
      INSTALL_FLAGS=
      KUBEADM_FLAGS=
      # true lets pods run on the control planes, for a cluster without workers.
      ALLOW_PODS=

      # Several control planes need this secret too. Make one: openssl rand -hex 32
      CERTIFICATE_KEY=
      # true if ENDPOINT is an unused address on the VMs' link, which they then share. Otherwise it is a load balancer.
      VIRTUAL_ENDPOINT=
    permissions: "0600"
packages: [ca-certificates, curl]
runcmd:
  - |
    set -ae
    . /etc/default/wherry-vm
    curl --fail --silent --show-error --location --output /opt/wherry.tgz "${TARBALL:?set it in the cloud-init file}"
    mkdir -p /opt/wherry
    tar --extract --file /opt/wherry.tgz --directory /opt/wherry --strip-components 1
    sh /opt/wherry/deploy/vms/setup.sh $INSTALL_FLAGS
