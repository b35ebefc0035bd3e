// What the commands send, recorded by a server that responds to every request with the same object.
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { systemClock } from '@wherry/daemon';
import { Command } from 'commander';
import { afterAll, beforeAll, expect, it } from 'vitest';
import * as kubectl from '../index.ts';
import { LAST_APPLIED } from '../objects/last-applied.ts';

const kinds = ['Pod', 'Service', 'Node', 'Namespace', 'Deployment', 'HorizontalPodAutoscaler'];
const resources = kinds.map((kind) => ({
  resource: `${kind.toLowerCase()}s`,
  responseKind: { kind },
  scope: kind.startsWith('N') ? 'Cluster' : 'Namespaced',
  verbs: [],
  subresources: [{ subresource: 'scale' }],
}));
const groups = [
  ['', 'v1'],
  ['autoscaling', 'v2'],
  ['shop.example', 'v1'],
].map(([name, version]) => ({ metadata: { name }, versions: [{ version, resources }] }));
const fieldsV1 = { 'f:metadata': { 'f:annotations': { [`f:${LAST_APPLIED}`]: {} } } };
const stored = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  items: [],
  metadata: {
    name: 'web',
    resourceVersion: '7',
    annotations: { [LAST_APPLIED]: '{}' },
    managedFields: [{ manager: 'earlier', operation: 'Update', fieldsV1 }],
  },
  spec: { selector: { matchLabels: { app: 'web' } }, template: { spec: { containers: [{ name: 'web' }] } } },
};

let requests: { readonly message: IncomingMessage; readonly body: string }[] = [];
const server = createServer({ keepAliveTimeout: 0 }, async (message, response) => {
  requests.push({ message, body: await text(message) });
  const isDiscovery = message.url === '/api' || message.url === '/apis';
  response.end(JSON.stringify(isDiscovery ? { items: groups } : stored));
});
let folder: string;
let printed: string;
let errors: string;
beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  folder = mkdtempSync(join(tmpdir(), 'wherry-requests-'));
  const kubeconfig = {
    clusters: [{ name: 'c', cluster: { server: `http://127.0.0.1:${(server.address() as AddressInfo).port}` } }],
    users: [{ name: 'u', user: {} }],
    contexts: [{ name: 'c', context: { cluster: 'c', user: 'u' } }],
    'current-context': 'c',
  };
  writeFileSync(join(folder, 'kubeconfig'), JSON.stringify(kubeconfig));
  writeFileSync(join(folder, 'pod.json'), JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' } }));
});
afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

async function run(line: string): Promise<typeof requests> {
  requests = [];
  printed = '';
  errors = '';
  const context = {
    home: folder,
    environment: { KUBECONFIG: join(folder, 'kubeconfig') },
    terminal: {
      out() {},
      err(text) {
        errors += text;
      },
      async write(text) {
        printed += text;
      },
    },
    clock: systemClock,
    machine: kubectl.nodeMachine,
    signal: new AbortController().signal,
  } as unknown as kubectl.Context;
  const program = new Command().exitOverride();
  for (const [name, define] of Object.entries(kubectl)) {
    if (name.endsWith('Command')) {
      (define as typeof kubectl.getCommand)(program, context);
    }
  }
  await program.parseAsync(line.replace('FILE', join(folder, 'pod.json')).split(' '), { from: 'user' });
  return requests;
}

async function fieldManagers(line: string): Promise<readonly (string | null)[]> {
  const writes = (await run(line)).filter(({ message }) => message.method !== 'GET');
  return writes.map(({ message }) => new URLSearchParams(message.url?.split('?')[1]).get('fieldManager'));
}

it.each([
  ['apply -f FILE', 'wherry-client-side-apply'],
  ['create -f FILE', 'wherry-create'],
  ['create namespace web', 'wherry-create'],
  ['replace -f FILE', 'wherry-replace'],
  ['run web --image=web', 'wherry-run'],
  ['expose deployment web --port=80', 'wherry-expose'],
  ['label pod web a=b', 'wherry-label'],
  ['annotate pod web a=b', 'wherry-annotate'],
  ['patch pod web -p {}', 'wherry-patch'],
  ['autoscale deployment web --max=2', 'wherry-autoscale'],
  ['set image deployment/web web=web:2', 'wherry-set'],
  ['rollout restart deployment/web', 'wherry-rollout'],
  ['taint node web a=b:NoSchedule', 'wherry-taint'],
  // Without the parameter, the server takes the manager's name from the user agent.
  ['scale deployment web --replicas=2', null],
  ['cordon web', null],
])('%s writes as --field-manager, or else as %s', async (line, byDefault) => {
  expect(await fieldManagers(line)).toEqual([byDefault]);
  expect(await fieldManagers(`${line} --field-manager=mine`)).toEqual(['mine']);
});

it('server-side apply takes over from whichever manager made the last client-side apply', async () => {
  const migration = (await run('apply --server-side -f FILE')).find(({ body }) => body.includes('/managedFields'));
  expect(JSON.parse(migration?.body ?? '[]')[0]?.value).toEqual([{ manager: 'wherry', operation: 'Apply', fieldsV1 }]);
});

it('taints a node without a precondition, which any other write to it would fail', async () => {
  const { body } = (await run('taint node web a=b:NoSchedule')).at(-1);
  expect(JSON.parse(body)).toEqual({ spec: { taints: [{ key: 'a', value: 'b', effect: 'NoSchedule' }] } });
});

it('sends the names of --as and --as-group as UTF-8', async () => {
  const [{ message }] = await run('get pod web -o name --as=Zoë --as-group=Łuk');
  const texts = ['user', 'group'].map((name) =>
    Buffer.from(message.headers[`impersonate-${name}`], 'latin1').toString(),
  );
  expect(texts).toEqual(['Zoë', 'Łuk']);
});

it('sends one Impersonate-Group header for each --as-group, which may contain a comma', async () => {
  const sent = await run('get pod web -o name --as=ann --as-group=dev --as-group=ou=ops,o=example');
  expect(sent.map(({ message }) => message.headersDistinct['impersonate-group'])).toEqual(
    Array(3).fill(['dev', 'ou=ops,o=example']),
  );
});

it.each([
  ['delete pods --selector=', 'no name was specified'],
  ['delete pods --field-selector=', 'no name was specified'],
  ['delete pod web -l a=b', 'name cannot be provided when a selector is specified'],
  ['delete pods --all -l a=b', 'cannot set --all and a selector'],
  ['delete pod web -A', 'by name across all namespaces'],
  ['delete -f FILE pod other', 'you may not specify resource arguments as well'],
  ['drain --selector=', 'USAGE'],
  ['scale deployment web --replicas=', 'not a whole number'],
])('%s is refused before it writes', async (line, message) => {
  await expect(run(line)).rejects.toThrow(message);
  expect(requests.filter(({ message }) => message.method !== 'GET')).toEqual([]);
});

it('deletes only those objects of -f that match -l', async () => {
  const methods = async (selector) =>
    (await run(`delete -f FILE --wait=false -l ${selector}`)).map(({ message }) => message.method);
  expect(await methods('a=b')).not.toContain('DELETE');
  expect(await methods('!a')).toContain('DELETE');
});

it.each([
  ['label -f FILE --local a=b -o jsonpath={.metadata}', '{"labels":{"a":"b"},"name":"web"}'],
  ['patch -f FILE --local -p {"spec":{"hostname":"h"}} -o jsonpath={.spec}', '{"hostname":"h"}'],
  ['run web --image=web --env=B=1 --env=1=2 --dry-run=client -o jsonpath={..env[*].name}', 'B 1'],
  ['create deployment web --image=a/web_app.v2:1 --dry-run=client -o jsonpath={..containers[0].name}', 'web-app-v2'],
  ['create rolebinding b --role=r --user=cn=bob,o=x --dry-run=client -o jsonpath={.subjects[*].name}', 'cn=bob,o=x'],
])('%s contacts no server', async (line, output) => {
  expect([await run(line), printed]).toEqual([[], output]);
});

it('prints the changed object in a client dry run, and writes nothing', async () => {
  const sent = await run('set image deployment/web web=web:2 --dry-run=client -o jsonpath={..image}');
  expect([printed, sent.filter(({ message }) => message.method !== 'GET')]).toEqual(['web:2', []]);
});

it.each([
  ['create namespace web --dry-run=true', []],
  ['create namespace web --dry-run=False --validate=0', ['POST']],
  ['delete pod web --dry-run=1', []],
  ['delete pod web --cascade=True --wait=false', ['DELETE']],
])('%s takes a boolean for a strategy', async (line, writes) => {
  expect((await run(line)).map(({ message }) => message.method).filter((method) => method !== 'GET')).toEqual(writes);
});

it('fails on an index beyond a list', async () => {
  await expect(run('get pods -o jsonpath={.items[0].kind}')).rejects.toThrow('index 0, length 0');
});

it.each([
  ['expose services.shop.example web --port=80', 'cannot expose a Service.shop.example'],
  ['taint nodes.shop.example web a=b:NoSchedule', 'only node types are supported'],
])('%s does not take the custom resource for a built-in one', async (line, message) => {
  expect(await fieldManagers(line)).toEqual([]);
  expect(errors).toContain(message);
});
