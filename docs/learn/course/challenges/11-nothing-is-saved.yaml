title: Everything can be read, and nothing can be changed
difficulty: hard
complaint: |
  Since last night nobody can create or change anything in the cluster, not even a label. Reading works, and the machine
  has plenty of free disk. The only thing that ran last night is the export job of the namespace "reports", with debugging
  switched on. Its ConfigMap "schedule" is important.
setup:
  - run: up --etcd-arg quota-backend-bytes=8388608
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: reports } }
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: schedule, namespace: reports }, data: { export: nightly } }
  - apply:
      - apiVersion: v1
        kind: ConfigMap
        metadata: { name: export-trace-$n, namespace: reports, labels: { job: export } }
        data: { trace: $padding }
    times: 50
    padding: 200
    fails: true
  - until: { run: store alarm list, matches: NOSPACE }
check:
  - symptom: The ConfigMap "schedule" is lost.
    steps:
      - assert: { object: configmaps/reports/schedule, contains: { data: { export: nightly } } }
  - symptom: Writes are refused, even the smallest.
    steps:
      - apply: [{ apiVersion: v1, kind: ConfigMap, metadata: { name: lab-check } }]
      - delete: configmaps/lab-check
  - symptom: Small writes succeed now. Writes are refused again as soon as they need more room.
    steps:
      # Larger than the write that raised the alarm, so that it does not fit unless there is new room.
      - apply: [{ apiVersion: v1, kind: ConfigMap, metadata: { name: lab-check }, data: { text: $padding } }]
        padding: 300
      - delete: configmaps/lab-check
hints:
  - Try "wherry create configmap test". Which component does the error come from? Ask that one for its status.
  - The store has a quota of its own, whatever the disk has. Deletes still work. What takes the space? Look into "reports".
  - >-
    It takes four steps. Delete what filled the store; compact, because deleted objects stay in its history; defragment,
    because the quota counts the database's file; then disarm the alarm, which never ends by itself. See "wherry store --help".
solution:
  cause: |
    The export job wrote its traces into ConfigMaps until the store reached --quota-backend-bytes, here 8 MiB, and raised the
    NOSPACE alarm. The store then allows only reads and deletes, so even Leases are not renewed. A delete frees nothing until
    the history is compacted, and the file that the quota counts shrinks only by a defragmentation. The alarm stays until it is
    disarmed. Raising the quota and then disarming works too.
  commands:
    - wherry delete configmaps -n reports -l job=export
    - wherry store compact
    - wherry store defrag
    - wherry store alarm disarm
