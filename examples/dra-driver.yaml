# A driver for dynamic resource allocation that gives each node four imaginary GPUs: docs/use/devices.md.
# It runs on the sample image, which has Node.js, and uses no library.
apiVersion: v1
kind: ServiceAccount
metadata: { name: dra-driver, namespace: kube-system }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: example-dra-driver }
rules:
  - { apiGroups: [resource.k8s.io], resources: [resourceclaims], verbs: [get] }
  - { apiGroups: [resource.k8s.io], resources: [resourceslices], verbs: [get, create] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: example-dra-driver }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: example-dra-driver }
subjects: [{ kind: ServiceAccount, name: dra-driver, namespace: kube-system }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: dra-driver, namespace: kube-system }
data:
  driver.mjs: |
    import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
    import { createServer } from 'node:http2';
    import { buffer } from 'node:stream/consumers';
    import { setTimeout as sleep } from 'node:timers/promises';

    const DRIVER = 'driver.example.com';
    const { NODE_NAME, KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = process.env;
    // The kubelet finds this socket by watching the folder. It serves both registration and the DRAPlugin service.
    const SOCKET = `/var/lib/kubelet/plugins_registry/${DRIVER}-reg.sock`;
    const specFile = (claimUid) => `/var/run/cdi/${DRIVER}-${claimUid}.json`;

    async function api(path, body) {
      const token = readFileSync('/var/run/secrets/kubernetes.io/serviceaccount/token');
      const server = `https://${host.includes(':') ? `[${host}]` : host}:${port}`;
      const response = await fetch(`${server}/apis/resource.k8s.io/v1/${path}`, {
        method: body ? 'POST' : 'GET',
        headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
        body: JSON.stringify(body),
        signal: AbortSignal.timeout(10_000),
      });
      const object = await response.json();
      if (!response.ok && response.status !== 404) throw new Error(object.message);
      return response.ok ? object : undefined;
    }

    // Protobuf, as far as these messages need it: strings and nested messages, which both have a length.
    const varint = (number) => (number < 128 ? [number] : [128 | (number & 127), ...varint(number >> 7)]);
    function field(number, ...parts) {
      const bytes = Buffer.concat(parts.map((part) => Buffer.from(part)));
      return Buffer.concat([Buffer.from([(number << 3) | 2, ...varint(bytes.length)]), bytes]);
    }
    function fields(bytes, number) {
      const found = [];
      for (let at = 0, length = 0; at < bytes.length; at += length) {
        const tag = bytes[at++];
        length = 0;
        for (let shift = 0; shift === 0 || bytes[at - 1] > 127; shift += 7) length |= (bytes[at++] & 127) << shift;
        if ((tag & 7) === 0) length = 0;
        else if (tag >> 3 === number) found.push(bytes.subarray(at, at + length));
      }
      return found;
    }

    // Writes a CDI spec that says what a container gets with each device, and returns the devices' CDI names.
    async function prepare(namespace, uid, name) {
      const claim = await api(`namespaces/${namespace}/resourceclaims/${name}`);
      if (claim?.metadata.uid !== uid) throw new Error('the claim is gone');
      const results = claim.status.allocation.devices.results.filter(({ driver }) => driver === DRIVER);
      const devices = results.map(({ device }) => ({
        name: `${uid}-${device}`,
        containerEdits: {
          env: [`GPU_DEVICE_${device.slice('gpu-'.length)}=${device}`],
          deviceNodes: [{ path: `/dev/${device}`, hostPath: '/dev/zero' }],
        },
      }));
      writeFileSync(`${specFile(uid)}.new`, JSON.stringify({ cdiVersion: '0.5.0', kind: `${DRIVER}/gpu`, devices }));
      renameSync(`${specFile(uid)}.new`, specFile(uid));
      console.log(`prepared ${namespace}/${name}: ${results.map(({ device }) => device)}`);
      return results.map(({ request, pool, device }) =>
        field(1, field(1, request.split('/')[0]), field(2, pool), field(3, device), field(4, `${DRIVER}/gpu=${uid}-${device}`)),
      );
    }

    async function unprepare(namespace, uid, name) {
      rmSync(specFile(uid), { force: true });
      console.log(`unprepared ${namespace}/${name}`);
      return [];
    }

    // Both responses map each claim's uid to a result, which has a field for an error.
    const forEachClaim = (act, errorField) => (request) =>
      Promise.all(
        fields(request, 1).map(async (claim) => {
          const [namespace, uid, name] = [1, 2, 3].map((number) => `${fields(claim, number)[0]}`);
          const result = await act(namespace, uid, name).catch((error) => [field(errorField, error.message)]);
          return field(1, field(1, uid), field(2, ...result));
        }),
      );

    const methods = {
      '/pluginregistration.Registration/GetInfo': () => [field(1, 'DRAPlugin'), field(2, DRIVER), field(4, 'v1.DRAPlugin')],
      '/pluginregistration.Registration/NotifyRegistrationStatus': (status) => {
        console.log(`${fields(status, 2)[0] ?? ''}` || 'registered with the kubelet');
        return [];
      },
      '/k8s.io.kubelet.pkg.apis.dra.v1.DRAPlugin/NodePrepareResources': forEachClaim(prepare, 2),
      '/k8s.io.kubelet.pkg.apis.dra.v1.DRAPlugin/NodeUnprepareResources': forEachClaim(unprepare, 1),
    };

    // gRPC is HTTP/2 with five bytes before each message, and its status in a trailer.
    async function serve(request, response) {
      const method = methods[request.url];
      const message = Buffer.concat((await method?.((await buffer(request)).subarray(5))) ?? []);
      const header = Buffer.alloc(5);
      header.writeUInt32BE(message.length, 1);
      response.setHeader('content-type', 'application/grpc');
      response.addTrailers({ 'grpc-status': method ? 0 : 12 });
      response.end(Buffer.concat([header, message]));
    }
    rmSync(SOCKET, { force: true });
    createServer((request, response) => serve(request, response).catch(console.error)).listen(SOCKET);
    process.on('SIGTERM', () => {
      rmSync(SOCKET, { force: true });
      process.exit(0);
    });

    // The kubelet deletes the slice when it starts and when the driver has gone, so it is checked again and again.
    const slice = {
      metadata: { name: `${NODE_NAME}-${DRIVER}` },
      spec: {
        driver: DRIVER,
        nodeName: NODE_NAME,
        pool: { name: NODE_NAME, generation: 1, resourceSliceCount: 1 },
        devices: [0, 1, 2, 3].map((index) => ({
          name: `gpu-${index}`,
          attributes: { type: { string: 'gpu' }, index: { int: index }, numa: { int: index % 2 } },
          capacity: { memory: { value: '64Gi' } },
        })),
      },
    };
    for (;;) {
      try {
        if (!(await api(`resourceslices/${slice.metadata.name}`))) await api('resourceslices', slice);
      } catch (error) {
        console.error(`cannot publish the devices: ${error.message}`);
      }
      await sleep(5_000);
    }
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: dra-driver, namespace: kube-system }
spec:
  selector: { matchLabels: { app: dra-driver } }
  template:
    metadata: { labels: { app: dra-driver } }
    spec:
      serviceAccountName: dra-driver
      containers:
        - name: driver
          image: wherry/echo:1
          command: [/bin/node, /driver/driver.mjs]
          securityContext: { runAsUser: 0 }
          env:
            - { name: NODE_NAME, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
            - { name: NODE_EXTRA_CA_CERTS, value: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt }
          volumeMounts:
            - { name: driver, mountPath: /driver }
            - { name: registry, mountPath: /var/lib/kubelet/plugins_registry }
            - { name: cdi, mountPath: /var/run/cdi }
      volumes:
        - { name: driver, configMap: { name: dra-driver } }
        - { name: registry, hostPath: { path: /var/lib/kubelet/plugins_registry } }
        - { name: cdi, hostPath: { path: /var/run/cdi, type: DirectoryOrCreate } }
