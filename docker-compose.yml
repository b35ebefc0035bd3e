# A whole cluster in containers: `docker compose up -d --wait`, then `export KUBECONFIG=deploy/compose/kubeconfig`.
# Every service runs the image of deploy/Dockerfile; this file sets its privileges and mounts. See deploy/README.md.

x-image: &image
  image: ${WHERRY_IMAGE:-wherry:compose}
  # Built for service pki, never fetched.
  pull_policy: never

# How the daemons fail; see docs/learn/lab/mitigations.md.
x-failures: &failures
  WHERRY_FAILURES: ${WHERRY_FAILURES:-upstream}
  WHERRY_MITIGATION: ${WHERRY_MITIGATION:-}
  # true lets "wherry fault" break their disks, clocks, caches and requests; see docs/learn/lab/faults.md.
  WHERRY_FAULT_INJECTION: ${WHERRY_FAULT_INJECTION:-false}

# Docker's snap starts no container with this option: set WHERRY_NO_NEW_PRIVILEGES=false there.
x-no-new-privileges: &no-new-privileges ["no-new-privileges:${WHERRY_NO_NEW_PRIVILEGES:-true}"]

# The control plane needs no privileges: it only listens and writes its data.
x-control-plane: &control-plane
  <<: *image
  user: "65532:65532"
  read_only: true
  cap_drop: [ALL]
  security_opt: *no-new-privileges
  environment: *failures
  restart: unless-stopped
  depends_on: &after-pki
    pki:
      condition: service_completed_successfully

x-apiserver: &apiserver
  <<: *control-plane
  command: [apiserver]
  environment:
    <<: *failures
    WHERRY_FEATURE_GATES: ${WHERRY_FEATURE_GATES:-}
    WHERRY_RUNTIME_CONFIG: ${WHERRY_RUNTIME_CONFIG:-}

x-worker: &worker
  <<: *image
  command: [worker]
  environment: *failures
  # An engine inside makes namespaces, mounts and cgroups, and a pod may ask to be privileged itself.
  privileged: true
  # The node forwards for its pods, and replies may take another route than requests.
  sysctls:
    - net.ipv4.ip_forward=1
    - net.ipv4.conf.all.rp_filter=0
    - net.ipv4.conf.default.rp_filter=0
    - net.ipv4.conf.all.send_redirects=0
    - net.ipv4.conf.default.send_redirects=0
  tmpfs: [/run, /tmp]
  stop_grace_period: 20s
  restart: unless-stopped
  depends_on: *after-pki

services:
  # Runs once, first: creates missing keys and certificates and gives each service its own.
  pki:
    <<: *image
    build:
      context: .
      dockerfile: deploy/Dockerfile
      args:
        BASE_IMAGE: ${WHERRY_BASE_IMAGE:-debian:trixie-slim}
        BUILD_IMAGE: ${WHERRY_BUILD_IMAGE:-node:26-trixie-slim}
    command: [pki]
    hostname: pki
    # Where "wherry … --compose" finds the kubeconfig.
    labels: ["io.wherry.host-folder=${WHERRY_HOST_FOLDER:-./deploy/compose}"]
    network_mode: none
    read_only: true
    cap_drop: [ALL]
    # To chown files, and to write into folders of other users.
    cap_add: [CHOWN, DAC_OVERRIDE, FOWNER]
    security_opt: *no-new-privileges
    environment:
      WHERRY_ADDRESS: ${WHERRY_ADDRESS:-127.0.0.1}
      WHERRY_PORT: ${WHERRY_PORT:-6443}
    volumes:
      - pki:/var/lib/wherry
      - credentials-store-1:/credentials/store-1
      - credentials-store-2:/credentials/store-2
      - credentials-store-3:/credentials/store-3
      - credentials-apiserver:/credentials/apiserver
      - credentials-balancer:/credentials/balancer
      - credentials-scheduler:/credentials/scheduler
      - credentials-controller-manager:/credentials/controller-manager
      - credentials-dns:/credentials/dns
      - credentials-metrics-server:/credentials/metrics-server
      - credentials-admin:/credentials/admin
      - credentials-worker-1:/credentials/worker-1
      - credentials-worker-2:/credentials/worker-2
      - credentials-worker-3:/credentials/worker-3
      - ${WHERRY_HOST_FOLDER:-./deploy/compose}:/host:z

  store-1:
    <<: *control-plane
    command: [store]
    hostname: store-1
    volumes: ["store-1:/var/lib/wherry/store", "credentials-store-1:/credentials:ro"]
  store-2:
    <<: *control-plane
    command: [store]
    hostname: store-2
    volumes: ["store-2:/var/lib/wherry/store", "credentials-store-2:/credentials:ro"]
  store-3:
    <<: *control-plane
    command: [store]
    hostname: store-3
    volumes: ["store-3:/var/lib/wherry/store", "credentials-store-3:/credentials:ro"]

  apiserver-1:
    <<: *apiserver
    hostname: apiserver-1
    volumes: ["apiserver-1:/var/lib/wherry/logs", "credentials-apiserver:/credentials:ro"]
  apiserver-2:
    <<: *apiserver
    hostname: apiserver-2
    volumes: ["apiserver-2:/var/lib/wherry/logs", "credentials-apiserver:/credentials:ro"]
  balancer:
    <<: *control-plane
    command: [balancer]
    hostname: balancer
    ports: ["${WHERRY_ADDRESS:-127.0.0.1}:${WHERRY_PORT:-6443}:6443"]
    volumes: ["credentials-balancer:/credentials:ro"]

  scheduler-1:
    <<: *control-plane
    command: [scheduler]
    hostname: scheduler-1
    volumes: ["credentials-scheduler:/credentials:ro"]
  scheduler-2:
    <<: *control-plane
    command: [scheduler]
    hostname: scheduler-2
    volumes: ["credentials-scheduler:/credentials:ro"]
  controller-manager-1:
    <<: *control-plane
    command: [controller-manager]
    hostname: controller-manager-1
    volumes: ["credentials-controller-manager:/credentials:ro"]
  controller-manager-2:
    <<: *control-plane
    command: [controller-manager]
    hostname: controller-manager-2
    volumes: ["credentials-controller-manager:/credentials:ro"]
  dns:
    <<: *control-plane
    command: [dns]
    hostname: dns
    volumes: ["credentials-dns:/credentials:ro"]
  metrics-server:
    <<: *control-plane
    command: [metrics-server]
    hostname: metrics-server
    volumes: ["credentials-metrics-server:/credentials:ro"]

  # Creates the add-on objects, and becomes healthy when the cluster has run a pod on each worker. It stays, since
  # `up --wait` fails if a service ends. No daemon has a check: one that exits and is restarted would count as unhealthy.
  addons:
    <<: *control-plane
    command: [addons]
    tmpfs: [/tmp]
    healthcheck:
      test: [CMD, busybox, test, -e, /tmp/cluster-works]
      interval: 2s
      retries: 300
    volumes: ["credentials-admin:/credentials:ro"]

  worker-1:
    <<: *worker
    hostname: worker-1
    # The node port of examples/echo.yaml, for hosts that cannot reach containers by address.
    ports: ["${WHERRY_ADDRESS:-127.0.0.1}:${WHERRY_ECHO_PORT:-30080}:30080"]
    volumes: ["worker-1:/var/lib/wherry", "credentials-worker-1:/credentials:ro"]
  worker-2:
    <<: *worker
    hostname: worker-2
    volumes: ["worker-2:/var/lib/wherry", "credentials-worker-2:/credentials:ro"]
  worker-3:
    <<: *worker
    hostname: worker-3
    volumes: ["worker-3:/var/lib/wherry", "credentials-worker-3:/credentials:ro"]

volumes:
  pki:
  credentials-store-1:
  credentials-store-2:
  credentials-store-3:
  credentials-apiserver:
  credentials-balancer:
  credentials-scheduler:
  credentials-controller-manager:
  credentials-dns:
  credentials-metrics-server:
  credentials-admin:
  credentials-worker-1:
  credentials-worker-2:
  credentials-worker-3:
  store-1:
  store-2:
  store-3:
  apiserver-1:
  apiserver-2:
  worker-1:
  worker-2:
  worker-3:
