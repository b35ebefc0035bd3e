# One image for every process of a cluster; deploy/entrypoint.sh selects the process. docker-compose builds all of
# it. `wherry up` builds stage `base` for a cluster inside a container, and copies its own release into that container.

# Any Debian or Ubuntu. What it already has is not installed again, so a base that has everything needs no mirror.
ARG BASE_IMAGE=debian:trixie-slim
# Any image with Node.js 26 or newer and npm; with the modules in /wherry/node_modules it needs no npm registry either.
# It only builds: the daemons run under the Node.js that packages/cli/package.json pins.
ARG BUILD_IMAGE=node:26-trixie-slim

FROM ${BASE_IMAGE} AS base
RUN missing= && \
    for program in dockerd docker nft iptables ip conntrack nsenter mount busybox; do \
      command -v "$program" >/dev/null || missing=yes; \
    done && \
    # Node.js needs this library.
    { ls /usr/lib/*/libatomic.so.1 >/dev/null 2>&1 || missing=yes; } && \
    if [ -n "$missing" ] && command -v apt-get >/dev/null; then \
      apt-get update -qq && \
      # Newer releases have the engine's command line in a package of its own.
      cli=$(apt-cache --names-only search '^docker-cli$' | cut -d' ' -f1) && \
      DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends \
        docker.io $cli nftables iptables ipvsadm iproute2 conntrack util-linux mount busybox ca-certificates libatomic1 && \
      rm -rf /var/lib/apt/lists/*; \
    fi && \
    # A new volume takes over the owner of the folder it is mounted on.
    mkdir -p /var/lib/wherry/store /var/lib/wherry/logs && chown 65532:65532 /var/lib/wherry/store /var/lib/wherry/logs
COPY deploy/entrypoint.sh deploy/keep.sh deploy/worker.sh /opt/wherry/
ENV PATH=/opt/wherry/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
ENTRYPOINT ["/opt/wherry/entrypoint.sh"]

FROM ${BUILD_IMAGE} AS programs
LABEL io.wherry.image=programs
WORKDIR /wherry
COPY . .
RUN [ -d node_modules/esbuild ] || npm ci --ignore-scripts --include=dev --no-audit --no-fund
RUN node scripts/node.mjs deploy/programs.ts /out

FROM base
LABEL io.wherry.image=compose
COPY --from=programs /out /opt/wherry
