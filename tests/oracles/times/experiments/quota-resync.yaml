title: The resync of quotas
description: |
  A wrong usage is corrected when all quotas are counted again. A deletion causes a count at once, and does not move the next resync.

  wherry lab run quota-resync.yaml --official all --set period=12s,24s
parameters:
  period: 12s
cluster: { kubeControllerManagerArg: ['resource-quota-sync-period={{period}}'] }
steps:
  - apply:
      - { apiVersion: v1, kind: Secret, metadata: { name: a } }
      - { apiVersion: v1, kind: ResourceQuota, metadata: { name: secrets }, spec: { hard: { secrets: '9' } } }
  - until: { object: resourcequotas/default/secrets, contains: { status: { used: { secrets: '1' } } } }
  - run: patch resourcequota secrets --subresource status -p '{"status":{"used":{"secrets":"5"}}}'
  - until: { object: resourcequotas/default/secrets, contains: { status: { used: { secrets: '1' } } } }
    name: corrected
  - wait: 5s
  - { delete: secrets/default/a, name: deleted }
  - until: { object: resourcequotas/default/secrets, contains: { status: { used: { secrets: '0' } } } }
    name: released
  - run: patch resourcequota secrets --subresource status -p '{"status":{"used":{"secrets":"5"}}}'
  - until: { object: resourcequotas/default/secrets, contains: { status: { used: { secrets: '0' } } } }
    name: corrected-again
expect:
  - { name: until a deletion is counted, from: deleted, to: released }
  - { name: from one resync to the next, from: corrected, to: corrected-again }
