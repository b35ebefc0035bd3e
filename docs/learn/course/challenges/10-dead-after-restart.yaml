title: The API fails after a routine restart
difficulty: hard
complaint: |
  This cluster ran for a year without any trouble. This morning we restarted the API server, with the same flags and the
  same files as ever, and now kubectl cannot connect. Please don't rebuild it: the ConfigMap "rates"
  in the namespace "billing" exists nowhere else.
setup:
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: billing } }
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: rates, namespace: billing }, data: { standard: "19" } }
  - run: pki renew apiserver-etcd-client --validity 1s
  - run: daemon kill apiserver-1
  # Certificates expire on a whole second.
  - wait: 2s
  # It exits after 20 s without a store, and is in a crash loop from then on.
  - { run: daemon start apiserver-1, fails: true }
check:
  - symptom: The ConfigMap "rates" is lost.
    steps:
      - { until: { object: configmaps/billing/rates, contains: { data: { standard: "19" } } }, within: 5s }
hints:
  - kubectl is of no use now, but "wherry status", "wherry store status" and "wherry daemon logs" do not need the API.
  - The store is healthy, but the API server cannot connect to it, and exits again and again. Read the store's side of that, in "wherry daemon logs store-1 --tail 3".
  - What lasts a year? See "wherry pki expiration". A daemon reads its certificates when it starts.
solution:
  cause: |
    The client certificate with which the API server authenticates to the store, apiserver-etcd-client, had expired. TLS
    checks a certificate only during the handshake, so the old connection worked until the restart. Then the store refused
    every new one, and an API server without a store exits without serving. "wherry up" restarts the daemons whose files have changed; it would also have renewed the certificate.
  commands:
    - wherry pki renew apiserver-etcd-client
    - wherry up
