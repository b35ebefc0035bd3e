title: Secrets cannot be read since a routine change
difficulty: hard
machine: control-plane
complaint: |
  Yesterday we did the yearly change that the auditors ask for on {{machine}}. New Secrets work, such as "newsletter" in "default",
  but the shop's Secret gives an internal error. We need both. Last week's backup of the machine's settings is in /var/backups.
variants:
  - { provider: aescbc, message: no matching key was found for the provided AES transformer }
  - { provider: secretbox, message: no matching prefix found }
fault:
  # Writes the Secret as an API server with the old key would have, which saves one restart.
  - run: |
      cd /etc/kubernetes
      configure() {
        cat >pki/encryption.yaml <<END
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
        - resources: [secrets]
          providers:
            - $1:
                keys:
                  - name: $2
                    secret: $3
            - identity: {}
      END
        chmod 600 pki/encryption.yaml
      }
      hex() { base64 -d <<<"$1" | od -An -v -tx1 | tr -d ' \n'; }
      key=$(openssl rand -base64 32)
      iv=$(openssl rand -base64 16)
      secret=$(kubectl -n shop get secret payments -o json | jq -c 'del(.metadata.resourceVersion)')
      kubectl -n default delete secret newsletter --ignore-not-found
      configure aescbc key1 "$key"
      sed -i -e /--encryption-provider-config/d \
        -e '/- kube-apiserver$/a\    - --encryption-provider-config=/etc/kubernetes/pki/encryption.yaml' manifests/kube-apiserver.yaml
      mkdir -p /var/backups
      tar -czf /var/backups/etc-kubernetes.tar.gz -C / etc/kubernetes
      configure {{provider}} key2 "$(openssl rand -base64 32)"
      kill -KILL $(pgrep -x kube-apiserver)
      {
        printf k8s:enc:aescbc:v1:key1:
        base64 -d <<<"$iv"
        openssl enc -aes-256-cbc -K "$(hex "$key")" -iv "$(hex "$iv")" <<<"$secret"
      } | etcdctl put /registry/secrets/shop/payments
  - until: kubectl -n default create secret generic newsletter --from-literal account=example
signs:
  - run: kubectl -n shop get secret payments
    shows: 'Internal error occurred: .*{{message}}'
    means: The API server has read the value from etcd, and none of its keys fits.
  - run: etcdctl get /registry/secrets/shop/payments | grep -ao '^k8s:enc:[a-z]*:v1:[a-z0-9]*:'
    shows: ^k8s:enc:aescbc:v1:key1:$
    means: The stored value begins with the provider and the name of the key that it needs.
  - run: grep name /etc/kubernetes/pki/encryption.yaml
    shows: 'name: key2$'
    means: The API server has only another key.
hints:
  - Read both Secrets with etcdctl, below /registry/secrets. How do their values begin?
  - Which flag of the API server names the file with the keys? Compare that file with the one in the backup.
  - The old file alone would make the new Secret unreadable. The API server needs both keys, the new one first, and a restart.
cause: |
  The key in /etc/kubernetes/pki/encryption.yaml was replaced, and the Secrets that the old one had encrypted were not rewritten.
  The first key encrypts, and all keys decrypt. So a rotation adds the new key, rewrites every Secret, and only then
  removes the old key. Without a copy of that, no snapshot of etcd would have helped.
chapter: ../operate/encryption.md#a-configuration-of-your-own
solution:
  - run: |
      cd /etc/kubernetes/pki
      old=$(tar -xzOf /var/backups/etc-kubernetes.tar.gz etc/kubernetes/pki/encryption.yaml | awk '/secret:/ { print $2 }')
      sed -i "/- identity:/i\      - aescbc: { keys: [{ name: key1, secret: $old }] }" encryption.yaml
      kill -KILL $(pgrep -x kube-apiserver)
  - until: kubectl -n shop get secret payments
  - until: kubectl -n shop get secrets -o json | kubectl replace -f -
check:
  - symptom: Not all Secrets can be read.
    run: kubectl get secrets --all-namespaces
  - symptom: The Secret "newsletter" is lost.
    run: kubectl -n default get secret newsletter
  - symptom: A new Secret is stored in a form that anybody with a backup can read.
    run: |
      name=$(kubectl -n default create secret generic "check-$RANDOM" -o jsonpath={.metadata.name})
      trap 'kubectl -n default delete secret "$name"' EXIT
      etcdctl get "/registry/secrets/default/$name" | grep -ao '^k8s:enc:'
