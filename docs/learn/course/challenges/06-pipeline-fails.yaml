title: The release pipeline cannot deploy
difficulty: medium
complaint: |
  Our pipeline runs as the ServiceAccount "deployer" of the namespace "ci". Its last step fails, although it works when I
  run it myself:

    kubectl set image deployment/api api=example/api:2 -n staging

  The security team will audit your change: the pipeline must not read Secrets or get any right outside "staging", and
  nobody else may gain anything.
setup:
  # The check can then tell them from the bindings of the repair.
  - run: label rolebindings,clusterrolebindings --all -A --overwrite wherry.io/audited=true
  - apply:
      - { apiVersion: v1, kind: Namespace, metadata: { name: ci } }
      - { apiVersion: v1, kind: Namespace, metadata: { name: staging } }
      - { apiVersion: v1, kind: ServiceAccount, metadata: { name: deployer, namespace: ci } }
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: api, namespace: staging }
        spec:
          replicas: 1
          selector: { matchLabels: { app: api } }
          template:
            metadata: { labels: { app: api } }
            spec:
              containers: [{ name: api, image: "example/api:1" }]
      - apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata: { name: deployer, namespace: staging }
        rules: [{ apiGroups: [""], resources: [deployments], verbs: [get, list, patch] }]
      - apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: { name: deployer, namespace: staging }
        roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: deployer }
        subjects: [{ kind: ServiceAccount, name: deployer, namespace: staging }]
check:
  - symptom: The pipeline's last step fails. Its ServiceAccount has been given no rights in "staging".
    steps:
      - assert: { object: serviceaccounts/ci/deployer, exists: true }
      - run: auth can-i --list -n staging --as system:serviceaccount:ci:deployer
        matches: '(^|\n)(deployments|\*)'
  - symptom: The pipeline's ServiceAccount has rights in "staging" now, but not the one that its last step needs.
    steps:
      - run: set image deployment/api api=example/api:{{now}} -n staging --dry-run=server --as system:serviceaccount:ci:deployer
  # (?<![^])(?![^]*^x) matches an output in which no line is like x.
  - symptom: The audit fails, because the pipeline can read Secrets.
    steps:
      - run: auth can-i --list -n staging --as system:serviceaccount:ci:deployer
        matches: &noSecrets '(?<![^])(?![^]*^(secrets|\*)(\.\*)? .*(get|list|watch|\*)[ \w]*\]$)'
      - { run: auth can-i --list -n ci --as system:serviceaccount:ci:deployer, matches: *noSecrets }
      - { run: auth can-i --list -n default --as system:serviceaccount:ci:deployer, matches: *noSecrets }
      - { run: auth can-i --list -n kube-system --as system:serviceaccount:ci:deployer, matches: *noSecrets }
  - symptom: The audit fails, because the pipeline can deploy to other namespaces.
    steps:
      - run: auth can-i --list -n default --as system:serviceaccount:ci:deployer
        matches: &noDeployments '(?<![^])(?![^]*^(deployments|\*)\.(apps|\*) .*(create|update|patch|\*)[ \w]*\]$)'
      - { run: auth can-i --list -n ci --as system:serviceaccount:ci:deployer, matches: *noDeployments }
      - { run: auth can-i --list -n kube-system --as system:serviceaccount:ci:deployer, matches: *noDeployments }
  - symptom: The audit fails, because the pipeline has been given rights outside "staging".
    steps:
      - run: get rolebindings,clusterrolebindings -A -l !wherry.io/audited -o 'jsonpath={range .items[*]}[{.metadata.namespace}]{end}'
        matches: '^(\[staging\])*$'
  - symptom: The audit fails, because other ServiceAccounts or users have gained rights too.
    steps:
      - run: >-
          get rolebindings -n staging
          -o 'jsonpath={range .items[*].subjects[*]}[{.kind} {.namespace} {.name}]{end}'
        matches: '^(\[(ServiceAccount (ci|staging) deployer|User  system:serviceaccount:ci:deployer)\])*$'
      - { run: auth can-i --list -n staging --as system:serviceaccount:staging:deployer, matches: *noDeployments }
      - { run: auth can-i --list -n staging --as system:serviceaccount:ci:default, matches: *noDeployments }
      - { run: auth can-i --list -n staging --as system:serviceaccount:staging:default, matches: *noDeployments }
hints:
  - See the error yourself. Any command takes "--as system:serviceaccount:ci:deployer", and so does "wherry auth can-i --list -n staging".
  - Describe the Role and the RoleBinding in "staging". Compare each word with the error, which names a user and an API group.
  - The binding names a ServiceAccount of the wrong namespace, and the Role names the core API group, but Deployments are in "apps".
solution:
  cause: |
    The RoleBinding's subject was staging/deployer, not ci/deployer, and the Role granted "deployments" in the core API group
    instead of "apps". RBAC accepts subjects and resources that do not exist, so neither mistake caused an error when it was
    applied. Binding "edit" or "cluster-admin" would work too, and would give the pipeline every Secret.
  commands:
    - >-
      wherry patch rolebinding deployer -n staging --type json -p '[{"op":"replace","path":"/subjects/0/namespace","value":"ci"}]'
    - >-
      wherry patch role deployer -n staging --type json -p '[{"op":"replace","path":"/rules/0/apiGroups","value":["apps"]}]'
