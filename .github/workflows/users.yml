# What a user types, with images from the registry and programs from their makers. The suites ask neither.
name: users

on:
  schedule:
    - cron: '47 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  cluster:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, ubuntu-26.04, ubuntu-26.04-arm]
        way: [up, official, kubeadm, compose, compose-machines, vm]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 40
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm pack && npm install --global ./wherry-*.tgz

      - if: matrix.way == 'up'
        run: wherry up --yes --publish 30080 && wherry doctor
      - if: matrix.way == 'official'
        run: wherry up --yes --official all --nodes 0 --hollow-nodes 2
      - if: matrix.way == 'kubeadm'
        run: wherry up --yes --kubeadm --addons --publish 30080 && wherry doctor
      - if: matrix.way == 'compose'
        run: |
          docker compose up -d --wait
          echo "KUBECONFIG=$PWD/deploy/compose/kubeconfig" >>"$GITHUB_ENV"
      - if: matrix.way == 'compose-machines'
        env:
          COMPOSE_FILE: deploy/kubeadm/compose.yaml
        run: |
          wherry node image --yes
          docker compose up --wait
          docker compose exec -T control-plane-1 cat /etc/kubernetes/admin.conf |
            sed 's|server: .*|server: https://127.0.0.1:6443|' >kubeconfig
          echo "KUBECONFIG=$PWD/kubeconfig" >>"$GITHUB_ENV"
      # The runner is the VM. Unlike a stock image, it has a CNI network of Podman.
      - if: matrix.way == 'vm'
        run: |
          sudo rm -rf /etc/cni/net.d
          sudo mkdir /opt/wherry
          sudo tar --extract --file wherry-*.tgz --directory /opt/wherry --strip-components 1
          sudo ROLE=init ALLOW_PODS=true TOKEN="$(openssl rand -hex 3).$(openssl rand -hex 8)" sh /opt/wherry/deploy/vms/setup.sh
          sudo install --owner "$USER" --mode 600 /etc/kubernetes/admin.conf kubeconfig
          echo "KUBECONFIG=$PWD/kubeconfig" >>"$GITHUB_ENV"
          echo "NODE_ADDRESS=$(hostname --all-ip-addresses | cut -d' ' -f1)" >>"$GITHUB_ENV"

      - name: Deploy the sample
        run: wherry apply -f examples/echo.yaml && wherry rollout status deployment/echo --timeout 10m
      - name: Reach its NodePort, and run an image of the registry
        if: matrix.way != 'official'
        run: |
          timeout 60 sh -c "until curl --fail --max-time 5 http://${NODE_ADDRESS:-127.0.0.1}:30080; do sleep 1; done"
          wherry create job client --image busybox -- wget -qO- http://echo
          wherry wait job/client --for condition=Complete --timeout 5m
      - name: Show what went wrong
        if: failure()
        run: |
          for id in $(docker ps --all --quiet); do docker logs --tail 100 "$id"; done
          sudo journalctl --unit kubelet --lines 100
          wherry get nodes,pods,events --all-namespaces
