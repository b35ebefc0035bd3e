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
import { LAST_APPLIED } from './apply/last-applied.ts';

const kinds = ['Pod', 'Service', 'Node', 'Namespace', 'Deployment', 'HorizontalPodAutoscaler'];
const resources = kinds.map((kind) => ({
  resource: `${kind.toLowerCase()}s`,
  responseKind: { kind },
  scope: kind.startsWith('N') ? 'Cluster' : 'Namespaced',
  verbs: [],
}));
const fieldsV1 = { 'f:metadata': { 'f:annotations': { [`f:${LAST_APPLIED}`]: {} } } };
const stored = {
  metadata: {
    name: 'web',
    annotations: { [LAST_APPLIED]: '{}' },
    managedFields: [{ manager: 'earlier', operation: 'Update', fieldsV1 }],
  },
  spec: { selector: { matchLabels: { app: 'web' } }, template: { spec: { containers: [{ name: 'web' }] } } },
};

let requests: { readonly message: IncomingMessage; readonly body: string }[] = [];
const server = createServer({ keepAliveTimeout: 0 }, async (message, response) => {
  requests.push({ message, body: await text(message) });
  const isDiscovery = message.url === '/api' || message.url === '/apis';
  response.end(JSON.stringify(isDiscovery ? { items: [{ versions: [{ version: 'v1', resources }] }] } : stored));
});
let folder: string;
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
  const context = {
    environment: { KUBECONFIG: join(folder, 'kubeconfig') },
    terminal: { out() {}, err() {}, async write() {} },
    clock: systemClock,
    signal: new AbortController().signal,
  } as unknown as kubectl.Context;
  const program = new Command().exitOverride();
  for (const [name, define] of Object.entries(kubectl))
    if (name.endsWith('Command')) (define as typeof kubectl.getCommand)(program, context);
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
  // Without the parameter, the server takes the manager's name from the user agent.
  ['autoscale deployment web --max=2', null],
  ['scale deployment web --replicas=2', null],
  ['set image deployment/web web=web:2', null],
  ['rollout restart deployment/web', null],
  ['taint node web a=b:NoSchedule', null],
  ['cordon web', null],
])('%s writes as --field-manager, or else as %s', async (line, byDefault) => {
  expect(await fieldManagers(line)).toEqual([byDefault]);
  expect(await fieldManagers(`${line} --field-manager=mine`)).toEqual(['mine']);
});

it('server-side apply takes over from whichever manager made the last client-side apply', async () => {
  const migration = (await run('apply --server-side -f FILE')).find(({ body }) => body.includes('/managedFields'));
  expect(JSON.parse(migration?.body ?? '[]')[0]?.value).toEqual([{ manager: 'wherry', operation: 'Apply', fieldsV1 }]);
});

it('sends one Impersonate-Group header for each --as-group, which may contain a comma', async () => {
  const sent = await run('get pod web -o name --as=ann --as-group=dev --as-group=ou=ops,o=example');
  expect(sent.map(({ message }) => message.headersDistinct['impersonate-group'])).toEqual(
    Array(3).fill(['dev', 'ou=ops,o=example']),
  );
});
