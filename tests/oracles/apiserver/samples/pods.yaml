# A pod with something in most of its fields.
apiVersion: v1
kind: Pod
metadata:
  name: full
  labels: { app: web, tier: front }
  annotations: { example.com/note: text }
  finalizers: [example.com/guard]
spec:
  nodeSelector: { disk: ssd }
  restartPolicy: Always
  terminationGracePeriodSeconds: 20
  activeDeadlineSeconds: 3600
  dnsPolicy: None
  dnsConfig:
    nameservers: [10.0.0.10]
    searches: [example.com]
    options: [{ name: ndots, value: "2" }]
  serviceAccountName: default
  automountServiceAccountToken: false
  enableServiceLinks: true
  shareProcessNamespace: false
  hostname: web
  subdomain: nginx
  hostAliases: [{ ip: 10.1.2.3, hostnames: [foo.local] }]
  imagePullSecrets: [{ name: registry }]
  schedulerName: my-scheduler
  schedulingGates: [{ name: example.com/gate }]
  preemptionPolicy: PreemptLowerPriority
  readinessGates: [{ conditionType: example.com/ready }]
  os: { name: linux }
  securityContext:
    runAsUser: 1000
    runAsGroup: 3000
    runAsNonRoot: true
    fsGroup: 2000
    fsGroupChangePolicy: OnRootMismatch
    supplementalGroups: [4000]
    supplementalGroupsPolicy: Merge
    seccompProfile: { type: Localhost, localhostProfile: profiles/a.json }
    appArmorProfile: { type: RuntimeDefault }
    seLinuxOptions: { level: "s0:c1,c2" }
    sysctls: [{ name: kernel.shm_rmid_forced, value: "0" }]
  tolerations:
    - { key: dedicated, operator: Equal, value: web, effect: NoSchedule }
    - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 60 }
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: zone
      whenUnsatisfiable: DoNotSchedule
      minDomains: 2
      nodeAffinityPolicy: Honor
      nodeTaintsPolicy: Ignore
      labelSelector: { matchLabels: { app: web } }
      matchLabelKeys: [tier]
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions: [{ key: zone, operator: In, values: [a, b] }]
            matchFields: [{ key: metadata.name, operator: In, values: [node-1] }]
      preferredDuringSchedulingIgnoredDuringExecution:
        - { weight: 10, preference: { matchExpressions: [{ key: cpu, operator: Gt, values: ["4"] }] } }
    podAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector: { matchExpressions: [{ key: app, operator: In, values: [cache] }] }
          namespaces: [other]
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            topologyKey: zone
            labelSelector: { matchLabels: { app: web } }
            namespaceSelector: { matchLabels: { team: a } }
  initContainers:
    - name: init
      image: busybox
      command: [sh, -c, exit 0]
      volumeMounts: [{ name: cache, mountPath: /cache }]
    - name: sidecar
      image: busybox:1.36
      restartPolicy: Always
      startupProbe: { exec: { command: ["true"] } }
  containers:
    - name: web
      image: nginx:1.27
      imagePullPolicy: IfNotPresent
      command: [nginx]
      args: [-g, daemon off;]
      workingDir: /srv
      stdin: true
      stdinOnce: true
      tty: true
      terminationMessagePath: /dev/log
      terminationMessagePolicy: FallbackToLogsOnError
      ports:
        - { name: http, containerPort: 80, protocol: TCP }
        - { name: dns, containerPort: 53, protocol: UDP, hostPort: 5353, hostIP: 127.0.0.1 }
      envFrom:
        - { prefix: A_, configMapRef: { name: settings, optional: true } }
        - { secretRef: { name: secrets } }
      env:
        - { name: PLAIN, value: text }
        - { name: NODE, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
        - { name: CPU, valueFrom: { resourceFieldRef: { resource: limits.cpu, divisor: 1m } } }
        - { name: KEY, valueFrom: { configMapKeyRef: { name: settings, key: a.b, optional: false } } }
        - { name: PASSWORD, valueFrom: { secretKeyRef: { name: secrets, key: password } } }
      resources:
        requests: { cpu: 100m, memory: 64Mi, ephemeral-storage: 1Gi }
        limits: { cpu: "1", memory: 128Mi, example.com/gpu: "2", ephemeral-storage: 2Gi }
      resizePolicy: [{ resourceName: cpu, restartPolicy: NotRequired }]
      volumeMounts:
        - { name: cache, mountPath: /cache, subPath: a/b }
        - { name: settings, mountPath: /settings, readOnly: true, recursiveReadOnly: Disabled }
        - { name: host, mountPath: /host, mountPropagation: HostToContainer }
        - { name: cache, mountPath: /expr, subPathExpr: $(PLAIN) }
      volumeDevices: [{ name: data, devicePath: /dev/xvda }]
      livenessProbe:
        httpGet: { path: /healthz, port: http, scheme: HTTPS, host: example.com, httpHeaders: [{ name: X-A, value: b }] }
        initialDelaySeconds: 3
        periodSeconds: 4
        timeoutSeconds: 5
        failureThreshold: 6
        terminationGracePeriodSeconds: 7
      readinessProbe: { tcpSocket: { port: 80 }, successThreshold: 2 }
      startupProbe: { grpc: { port: 9000, service: health } }
      lifecycle:
        postStart: { exec: { command: [echo] } }
        preStop: { sleep: { seconds: 3 } }
      securityContext:
        privileged: false
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        procMount: Default
        runAsUser: 1001
        capabilities: { add: [NET_ADMIN], drop: [ALL] }
        seccompProfile: { type: RuntimeDefault }
  volumes:
    - { name: cache, emptyDir: { medium: Memory, sizeLimit: 1Gi } }
    - { name: settings, configMap: { name: settings, defaultMode: 420, items: [{ key: a, path: b/c, mode: 256 }], optional: true } }
    - { name: host, hostPath: { path: /var/log, type: Directory } }
    - { name: data, persistentVolumeClaim: { claimName: data, readOnly: true } }
---
# One volume of each kind.
apiVersion: v1
kind: Pod
metadata: { name: volumes }
spec:
  containers: [{ name: c, image: i }]
  volumes:
    - { name: secret, secret: { secretName: s, items: [{ key: k, path: p }], defaultMode: 256 } }
    - { name: nfs, nfs: { server: nfs.example.com, path: /exports, readOnly: true } }
    - { name: iscsi, iscsi: { targetPortal: "10.0.0.1:3260", iqn: "iqn.2001-04.com.example:storage.kube.sys1.xyz", lun: 0, fsType: ext4 } }
    - { name: fc, fc: { targetWWNs: [500a0982991b8dc5], lun: 2 } }
    - { name: rbd, rbd: { monitors: ["10.0.0.1:6789"], image: foo } }
    - { name: cephfs, cephfs: { monitors: ["10.0.0.1:6789"], path: /a } }
    - { name: git, gitRepo: { repository: "https://example.com/a.git", directory: here } }
    - { name: aws, awsElasticBlockStore: { volumeID: v, partition: 1 } }
    - { name: gce, gcePersistentDisk: { pdName: p, partition: 1 } }
    - { name: azuredisk, azureDisk: { diskName: d, diskURI: "/subscriptions/a", kind: Managed } }
    - { name: azurefile, azureFile: { secretName: s, shareName: n } }
    - { name: cinder, cinder: { volumeID: v } }
    - { name: gluster, glusterfs: { endpoints: e, path: p } }
    - { name: flocker, flocker: { datasetName: d } }
    - { name: flex, flexVolume: { driver: example.com/d, options: { a: b } } }
    - { name: quobyte, quobyte: { registry: "a:1", volume: v } }
    - { name: photon, photonPersistentDisk: { pdID: p } }
    - { name: portworx, portworxVolume: { volumeID: v } }
    - { name: scaleio, scaleIO: { gateway: "https://a", system: s, volumeName: v, secretRef: { name: s } } }
    - { name: storageos, storageos: { volumeName: v, volumeNamespace: n } }
    - { name: vsphere, vsphereVolume: { volumePath: "[a] b" } }
    - { name: csi, csi: { driver: csi.example.com, nodePublishSecretRef: { name: s }, volumeAttributes: { a: b } } }
    - { name: image, image: { reference: "quay.io/a:b", pullPolicy: Always } }
    - name: down
      downwardAPI:
        items:
          - { path: labels, fieldRef: { fieldPath: metadata.labels } }
          - { path: cpu, resourceFieldRef: { containerName: c, resource: requests.cpu, divisor: 1m } }
    - name: projected
      projected:
        defaultMode: 420
        sources:
          - secret: { name: s, items: [{ key: k, path: s/k }] }
          - configMap: { name: m, items: [{ key: k, path: m/k }] }
          - downwardAPI: { items: [{ path: name, fieldRef: { fieldPath: metadata.name } }] }
          - serviceAccountToken: { audience: a, expirationSeconds: 3600, path: token }
    - name: ephemeral
      ephemeral:
        volumeClaimTemplate:
          metadata: { labels: { a: b } }
          spec: { accessModes: [ReadWriteOnce], storageClassName: fast, resources: { requests: { storage: 1Gi } } }
---
apiVersion: v1
kind: Pod
metadata: { name: least }
spec: { containers: [{ name: c, image: i }] }
---
apiVersion: v1
kind: Pod
metadata: { name: windows }
spec:
  os: { name: windows }
  resourceClaims: [{ name: gpu, resourceClaimTemplateName: gpu }]
  securityContext: { windowsOptions: { runAsUserName: 'NT\User', hostProcess: false, gmsaCredentialSpecName: a } }
  containers:
    - name: c
      image: i
      resources: { claims: [{ name: gpu, request: one }] }
---
apiVersion: v1
kind: Pod
metadata: { name: host }
spec:
  hostNetwork: true
  hostPID: true
  hostIPC: true
  nodeName: node-1
  restartPolicy: Never
  containers: [{ name: c, image: i, ports: [{ containerPort: 80 }] }]
---
apiVersion: v1
kind: Pod
metadata: { name: resources }
spec:
  resources: { requests: { cpu: "1" }, limits: { cpu: "2", memory: 1Gi } }
  containers: [{ name: c, image: i, resources: { requests: { cpu: 500m }, limits: { memory: 1Gi } } }]
