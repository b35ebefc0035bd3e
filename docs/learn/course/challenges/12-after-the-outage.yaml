title: The cluster does not come back after a power cut
difficulty: hard
cluster: { stores: 3 }
complaint: |
  A power cut hit a part of our server room, and since then every kubectl command hangs. We have no backup, and the
  ConfigMap "stock" in the namespace "warehouse" must survive. This cluster was built to tolerate the loss of any one
  machine that holds its data, and it has to be that way again when you are done.
setup:
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: warehouse } }
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: stock, namespace: warehouse }, data: { pallets: "1200" } }
  - run: store member list
    matches: store-3 .*?(https://\S+)
    saveAs: url
  - run: daemon kill store-3 --lose-data
  - run: daemon kill store-2
check:
  - symptom: The ConfigMap "stock" is lost.
    steps:
      - { until: { object: configmaps/warehouse/stock, contains: { data: { pallets: "1200" } } }, within: 5s }
  - symptom: The API answers, but the loss of one more machine would stop it again, since store-3 does not run.
    steps:
      - assert: { daemon: store-3, state: running }
  - symptom: store-3 runs, but fewer than three machines vote on the data, so the loss of one more machine would stop the API.
    steps:
      - until: { run: store status, matches: '(\nstore-\d +\S+ +(leader|follower) .*){3}' }
        within: 10s
hints:
  - Start with "wherry status" and "wherry store status". How many members does the store have, and how many must agree on a write?
  - Start the members that are gone, then look at "wherry status" again. If one does not stay up, its log says why.
  - >-
    store-2 brings back the quorum. store-3 has lost its disk, and with it its votes and log, so it may not rejoin as the
    member that it was. Remove it and add it anew with "wherry store member"; note its peer URL first.
solution:
  cause: |
    Two of the store's three members were down, so Raft had no quorum: no leader, no writes and no linearizable reads. store-2
    still had its data and only had to be started. store-3 had lost its disk. A member that has forgotten its votes and
    acknowledged entries could help to elect a leader that lacks committed writes, so it must be removed and added as a new
    member. Membership changes need a quorum, which is why store-2 comes first. "wherry store recover" is only for a quorum
    that is lost for good.
  commands:
    - wherry daemon start store-2
    - wherry store member remove store-3
    - wherry store member add {{url}}
    - wherry daemon start store-3
