# The image of a machine. Its context has a release of Wherry in release/, and outside programs in programs/.
# "wherry up --kubeadm" and "wherry node image" make that context, and afterwards run container/unpack-images.sh.

# Debian 13, or another Debian or Ubuntu.
ARG BASE_IMAGE
FROM ${BASE_IMAGE}
ENV container=docker PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
COPY release/deploy/kubeadm/packages.sh /usr/local/lib/wherry/deploy/kubeadm/
RUN /usr/local/lib/wherry/deploy/kubeadm/packages.sh container
STOPSIGNAL SIGRTMIN+3
ENTRYPOINT ["/usr/local/lib/wherry/deploy/kubeadm/container/boot.sh"]
LABEL io.wherry.image=machine

COPY programs /usr/local/lib/wherry-programs
COPY release /usr/local/lib/wherry
# So kubectl works at once on a control plane, and the copy that "kubeadm init" recommends can still be made.
ENV KUBECONFIG=/root/.kube/config:/etc/kubernetes/admin.conf
ARG OFFICIAL=none
ARG UPGRADABLE=
RUN PATH=/usr/local/lib/wherry-programs:$PATH /usr/local/lib/wherry/wherry node install --yes --for-image --official "$OFFICIAL" ${UPGRADABLE:+--upgradable}
