# The machines of "wherry up --kubeadm --control-planes 3", without that command: docs/operate/kubeadm.md.
#   wherry node image
#   docker compose -f deploy/kubeadm/compose.yaml up --wait
name: wherry-kubeadm

x-image: &image
  image: ${WHERRY_IMAGE:-wherry/machine:latest}
  pull_policy: never
  restart: unless-stopped

x-machine: &machine
  <<: *image
  privileged: true
  userns_mode: host
  cgroup: private
  tty: true
  working_dir: /root
  tmpfs: ["/run:exec,mode=755"]
  stop_grace_period: 30s
  # Healthy means that kubeadm has run. Control planes join in turn, since etcd allows one learner.
  healthcheck:
    test: [CMD, test, -e, /etc/kubernetes/installed-by-compose]
    interval: 5s
    start_period: 5m

x-environment: &environment
  WHERRY_ENDPOINT: ${WHERRY_NETWORK:-172.29.0}.10:6443
  WHERRY_CNI: ${WHERRY_CNI:-ptp}
  WHERRY_BARE: ${WHERRY_BARE:-false}

services:
  balancer:
    <<: *image
    entrypoint: /usr/local/lib/wherry/deploy/kubeadm/container/balancer.sh
    command:
      - ${WHERRY_NETWORK:-172.29.0}.11 ${WHERRY_NETWORK:-172.29.0}.12 ${WHERRY_NETWORK:-172.29.0}.13
      - ${WHERRY_NETWORK:-172.29.0}.21 ${WHERRY_NETWORK:-172.29.0}.22
      - "30080:30080"
    user: haproxy
    cap_drop: [ALL]
    stop_signal: SIGKILL
    ports:
      - 127.0.0.1:${WHERRY_PORT:-6443}:6443
      - 127.0.0.1:${WHERRY_ECHO_PORT:-30080}:30080
    networks: { default: { ipv4_address: "${WHERRY_NETWORK:-172.29.0}.10" } }

  control-plane-1:
    <<: *machine
    hostname: control-plane-1
    environment: { <<: *environment, WHERRY_KUBEADM: init }
    depends_on: [balancer]
    volumes: ["control-plane-1-etc:/etc", "control-plane-1-var:/var", "join:/srv/join"]
    networks: { default: { ipv4_address: "${WHERRY_NETWORK:-172.29.0}.11" } }

  control-plane-2:
    <<: *machine
    hostname: control-plane-2
    environment: { <<: *environment, WHERRY_KUBEADM: control-plane }
    depends_on: { control-plane-1: { condition: service_healthy } }
    volumes: ["control-plane-2-etc:/etc", "control-plane-2-var:/var", "join:/srv/join"]
    networks: { default: { ipv4_address: "${WHERRY_NETWORK:-172.29.0}.12" } }

  control-plane-3:
    <<: *machine
    hostname: control-plane-3
    environment: { <<: *environment, WHERRY_KUBEADM: control-plane }
    depends_on: { control-plane-2: { condition: service_healthy } }
    volumes: ["control-plane-3-etc:/etc", "control-plane-3-var:/var", "join:/srv/join"]
    networks: { default: { ipv4_address: "${WHERRY_NETWORK:-172.29.0}.13" } }

  node-1:
    <<: *machine
    hostname: node-1
    environment: { <<: *environment, WHERRY_KUBEADM: worker }
    depends_on: { control-plane-3: { condition: service_healthy } }
    volumes: ["node-1-etc:/etc", "node-1-var:/var", "join:/srv/join"]
    networks: { default: { ipv4_address: "${WHERRY_NETWORK:-172.29.0}.21" } }

  node-2:
    <<: *machine
    hostname: node-2
    environment: { <<: *environment, WHERRY_KUBEADM: worker }
    depends_on: { control-plane-3: { condition: service_healthy } }
    volumes: ["node-2-etc:/etc", "node-2-var:/var", "join:/srv/join"]
    networks: { default: { ipv4_address: "${WHERRY_NETWORK:-172.29.0}.22" } }

networks:
  default:
    ipam:
      config:
        - subnet: ${WHERRY_NETWORK:-172.29.0}.0/24

volumes:
  join:
  control-plane-1-etc:
  control-plane-1-var:
  control-plane-2-etc:
  control-plane-2-var:
  control-plane-3-etc:
  control-plane-3-var:
  node-1-etc:
  node-1-var:
  node-2-etc:
  node-2-var:
