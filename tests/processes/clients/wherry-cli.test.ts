import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { officialKubectl } from '../../harness/official-kubectl.ts';

/** wherry's verbs beside the official kubectl, on a control plane with one hollow node. */
const cluster = new Cluster({ name: 'wherry-cli', nodes: 1, port: 17_545, flags: ['--runtime', 'hollow'] });
const folder = mkdtempSync(join(tmpdir(), 'wherry-cli-'));

const workloads = `
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels: {app: web, tier: front}
  annotations: {html: "<a href='x'>&amp;</a>", long: "${'word '.repeat(40).trim()}"}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: example/web:1
        ports: [{containerPort: 8080, name: http}, {containerPort: 9090, protocol: UDP}]
        env: [{name: LEVEL, value: "yes"}, {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
        resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: 128Mi}}
        readinessProbe: {httpGet: {path: /healthz, port: http}}
        volumeMounts: [{name: scratch, mountPath: /tmp}]
      volumes: [{name: scratch, emptyDir: {}}, {name: conf, configMap: {name: conf, defaultMode: 0644}}]
---
apiVersion: v1
kind: Service
metadata: {name: web, labels: {app: web}}
spec: {type: NodePort, selector: {app: web}, ports: [{name: http, port: 80, targetPort: http}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: conf}
data: {"true": "on", text: "two\\nlines\\n", mode: "0644"}
---
apiVersion: batch/v1
kind: Job
metadata: {name: once}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: once, image: example/once, command: ["true"]}]}}}
`;

interface Answer {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** Ages, and so the width of their column, change between two calls, and the programs have different names. */
function comparable(text: string): string {
  return text
    .split('\n')
    .filter((line) => !line.startsWith('WARNING: version difference'))
    .join('\n')
    .replaceAll('kubectl', 'wherry')
    .replace(/ *\b(\d+[smhd])+\b/g, ' AGE')
    .replace(/AGE +/g, 'AGE ')
    .replace(/-{3,}/g, '---');
}

async function both(args: readonly string[]): Promise<readonly [Answer, Answer]> {
  const [official, own] = await Promise.all([cluster.kubectl(args), cluster.wherry(args)]);
  const answer = ({ code, stdout, stderr }: typeof own): Answer => ({
    code,
    out: comparable(stdout),
    err: comparable(stderr),
  });
  return [answer(official), answer(own)];
}

/** Splits a command line into words, respecting single quotes. */
function words(line: string): readonly string[] {
  return [...line.matchAll(/'([^']*)'|(\S+)/g)].map(([, quoted, plain]) => quoted ?? plain ?? '');
}

async function agree(line: string): Promise<void> {
  const [official, own] = await both(words(line));
  expect(own).toEqual(official);
  expect(own.code).toBe(line.startsWith('auth can-i') ? 1 : line.startsWith('drain') ? 1 : 0);
}

describe('wherry beside kubectl', () => {
  beforeAll(async () => {
    await cluster.up();
    writeFileSync(join(folder, 'workloads.yaml'), workloads);
    await cluster.wherryOk(['apply', '-f', join(folder, 'workloads.yaml')]);
    await cluster.wherryOk(['rollout', 'status', 'deployment/web', '--timeout=60s']);
    // The objects must not change while the two programs read them.
    await cluster.wherryOk(['wait', 'job/once', '--for=condition=Complete', '--timeout=60s']);
  });
  afterAll(async () => {
    await cluster.down();
    rmSync(folder, { recursive: true });
    rmSync(cluster.home, { recursive: true, force: true });
  });

  it.each([
    'get pods',
    'get pods,services',
    'get all -A',
    'get nodes -o wide',
    'get deploy/web svc/web',
    'get deploy web --show-labels',
    'get pods -L app,tier',
    'get pods --no-headers -l app=web --sort-by=.metadata.name',
    '-n kube-system get services -o=name',
    'get cm conf -o yaml',
    'get cm conf -o json',
    'get deploy,svc,job -o yaml',
    'get clusterroles -o yaml',
    'get deploy web -o custom-columns=NAME:.metadata.name,L:.metadata.labels,NONE:.x',
    `get pods -o 'jsonpath={range .items[*]}{.metadata.name}{"\\t"}{.status.phase}{"\\n"}{end}'`,
    `get nodes -o 'jsonpath={.items[*].status.conditions[?(@.type=="Ready")].status}'`,
    'get deploy web -o jsonpath={.spec.template.spec}',
    'get --raw /healthz',
    'describe service web',
    'describe job once',
    'describe configmap kube-root-ca.crt',
    'describe clusterrole edit',
    'describe namespace default',
    'describe priorityclass',
    'api-resources',
    'api-versions',
    'explain deployment.spec.template.spec.containers --recursive',
    'explain pod.spec.restartPolicy',
    'explain service.spec',
    'get deployment web --subresource=scale',
    'apply view-last-applied service/web',
    'auth whoami',
    'auth can-i create pods --as=bob',
    'config get-contexts',
    'rollout status deployment/web',
    'rollout history deployment/web',
    'events --types=Warning -n kube-public',
    'label deployment web tier=front --overwrite --dry-run=server',
    'create role r --verb=get,list --resource=pods,deployments.apps --dry-run=server -o jsonpath={.rules}',
    'expose deployment web --name=other --port=80 --dry-run=server',
    'drain node-1 --ignore-daemonsets --dry-run=client',
  ])('agrees about: %s', agree);

  it.each([
    'get pods nobody nothing',
    'get nonsense',
    'get deployment web nobody -o name',
    'describe pod nobody',
    'delete pod nobody',
    'delete pods',
    'apply -f /nowhere.yaml',
    'create namespace default',
    'scale deployment web --replicas=3 --current-replicas=7',
    'label deployment web tier=back',
    'patch deployment web',
    'rollout undo deployment/web --to-revision=99',
    'rollout resume deployment/web',
    'logs nobody',
    'exec nobody -- true',
    'taint node node-1 nothing-',
    'wait pod/nobody --for=condition=Ready',
    'explain pod.nothing',
    'config use-context nobody',
  ])('refuses as kubectl does: %s', async (line) => {
    const [official, own] = await both(words(line));
    expect(own).toEqual(official);
    expect(own.code).toBe(1);
  });

  it('alternates with kubectl in applying one object', async () => {
    const file = join(folder, 'workloads.yaml');
    const lines = (text: string) =>
      text
        .trim()
        .split('\n')
        .map((line) => line.split(' ').at(-1));
    expect(lines(await cluster.kubectlOk(['apply', '-f', file]))).toEqual(Array(4).fill('unchanged'));
    writeFileSync(file, workloads.replace('example/web:1', 'example/web:2').replace(', tier: front', ''));
    expect(lines(await cluster.wherryOk(['apply', '-f', file]))).toEqual(['configured', ...Array(3).fill('unchanged')]);
    expect(lines(await cluster.kubectlOk(['apply', '-f', file]))).toEqual(Array(4).fill('unchanged'));
    const { metadata } = await cluster.get<{ metadata: { labels: object } }>(['deployment', 'web']);
    expect(metadata.labels).toEqual({ app: 'web' });
  });

  it('diffs and prunes what a glob names, without showing a Secret', async () => {
    const write = (name: string, kind: string, value: string) =>
      writeFileSync(
        join(folder, `shop-${name}.json`),
        JSON.stringify({ apiVersion: 'v1', kind, metadata: { name, labels: { part: 'shop' } }, data: { key: value } }),
      );
    const files = ['-f', join(folder, 'shop-*.json'), '--prune', '-l', 'part=shop'];
    write('old', 'ConfigMap', 'a');
    write('login', 'Secret', 'b25l');
    await cluster.wherryOk(['apply', ...files]);
    rmSync(join(folder, 'shop-old.json'));
    write('login', 'Secret', 'dHdv');
    const { code, stdout } = await cluster.wherry(['diff', ...files]);
    expect([code, stdout]).toEqual([1, expect.stringMatching(/- {2}name: old\n.*\+ {2}key: '\*\*\* \(after\)'/s)]);
    expect(stdout).not.toMatch(/b25l|dHdv/);
    expect(await cluster.wherryOk(['apply', ...files])).toBe('secret/login configured\nconfigmap/old pruned\n');
    expect(await cluster.wherryOk(['diff', ...files])).toBe('');
    expect((await cluster.wherry(['diff', '-f', join(folder, 'absent')])).code).toBe(2);
  });

  it('hands -k and Go templates to kubectl', async () => {
    mkdirSync(join(folder, 'kz'));
    writeFileSync(
      join(folder, 'kz/kustomization.yaml'),
      'configMapGenerator: [{name: conf}]\ngeneratorOptions: {disableNameSuffixHash: true}',
    );
    const environment = { PATH: `${dirname(await officialKubectl())}:${process.env['PATH']}` };
    const template = '--template={{range .items}}{{$.kind}} {{.data.mode}}{{end}}';
    expect(await cluster.wherryOk(['get', '-k', join(folder, 'kz'), '-o', 'name'], { environment })).toBe(
      'configmap/conf\n',
    );
    expect(
      await cluster.wherryOk(['get', 'cm', '--field-selector=metadata.name=conf', template], { environment }),
    ).toBe('List 0644');
  });

  it('adds a debug container, and replaces a selector', async () => {
    await cluster.kubectlOk(['run', 'ill', '--image=example/web:1', '--overrides={"spec":{"schedulerName":"none"}}']);
    await cluster.wherryOk(['debug', 'ill', '--image=example/tools', '-c', 'look', '--target=ill', '--', 'ps']);
    const { spec } = JSON.parse(await cluster.kubectlOk(['get', 'pod', 'ill', '-o', 'json']));
    expect(spec.ephemeralContainers).toMatchObject([{ name: 'look', command: ['ps'], targetContainerName: 'ill' }]);
    const selector = ['set', 'selector', 'svc/web', 'a=b', '--dry-run=server', '-o', 'jsonpath={.spec.selector}'];
    expect(await cluster.wherryOk(selector)).toBe('{"a":"b"}');
  });

  it('refuses unknown fields and stores nothing', async () => {
    const input = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: typo}\ndatas: {}\n';
    const { code, stderr } = await cluster.wherry(['create', '-f', '-'], { input });
    expect([code, stderr]).toEqual([
      1,
      expect.stringContaining(
        'error when creating "STDIN": ConfigMap in version "v1" cannot be handled as a ConfigMap: strict decoding error: unknown field "datas"',
      ),
    ]);
    await cluster.wherryOk(['create', 'configmap', 'typo', '--dry-run=server']);
    expect((await cluster.kubectl(['get', 'configmap', 'typo'])).code).toBe(1);
  });

  it('scales, rolls back and restarts', async () => {
    await cluster.wherryOk(['scale', 'deployment/web', '--replicas=3', '--timeout=30s']);
    await cluster.wherryOk(['set', 'image', 'deployment/web', 'web=example/web:3']);
    await cluster.wherryOk(['rollout', 'status', 'deployment/web', '--timeout=60s']);
    expect(await cluster.wherryOk(['rollout', 'undo', 'deployment/web'])).toBe('deployment.apps/web rolled back\n');
    await cluster.kubectlOk(['rollout', 'status', 'deployment/web', '--timeout=60s']);
    const image = ['get', 'deployment', 'web', '-o', 'jsonpath={.spec.template.spec.containers[0].image}'];
    expect(await cluster.kubectlOk(image)).toBe('example/web:2');
  });

  it('edits with the user’s editor', async () => {
    const environment = { EDITOR: `sed -i 's/two/three/'` };
    expect(await cluster.wherryOk(['edit', 'configmap', 'conf'], { environment })).toBe('configmap/conf edited\n');
    expect(await cluster.kubectlOk(['get', 'configmap', 'conf', '-o', 'jsonpath={.data.text}'])).toBe('three\nlines\n');
  });

  it('deletes, and waits until it is done', async () => {
    await cluster.wherryOk(['run', 'gone', '--image=example/web:1']);
    await cluster.wherryOk(['wait', 'pod/gone', '--for=condition=Ready', '--timeout=30s']);
    expect(await cluster.wherryOk(['delete', 'pod/gone', '--now'])).toBe('pod "gone" deleted\n');
    expect((await cluster.kubectl(['get', 'pod', 'gone'])).stderr).toContain('NotFound');
  });

  it('drains a node when the disruption budget allows it', async () => {
    await cluster.kubectlOk(['create', 'poddisruptionbudget', 'web', '--selector=app=web', '--min-available=3']);
    await cluster.wherryOk(['wait', 'pdb/web', '--for=jsonpath={.status.expectedPods}=3', '--timeout=30s']);
    const drain = ['drain', 'node-1', '--force', '--delete-emptydir-data'];
    const refused = await cluster.wherry([...drain, '--timeout=1s']);
    expect([refused.code, refused.stderr]).toEqual([1, expect.stringContaining("violate the pod's disruption budget")]);
    await cluster.kubectlOk(['delete', 'poddisruptionbudget', 'web']);
    expect(await cluster.wherryOk([...drain, '--timeout=60s'])).toContain('node/node-1 drained');
    await eventually('no pod is left', async () =>
      expect(await cluster.kubectlOk(['get', 'pods', '--field-selector=spec.nodeName=node-1', '-o', 'name'])).toBe(''),
    );
    expect(await cluster.wherryOk(['uncordon', 'node-1'])).toBe('node/node-1 uncordoned\n');
  });
});
