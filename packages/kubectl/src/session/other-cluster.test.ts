import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { readBody } from '@wherry/client';
import { systemClock } from '@wherry/daemon';
import { afterAll, expect, test } from 'vitest';
import { locked } from '../commands/config/config.ts';
import { nodeMachine } from '../machine/node-machine.ts';
import { withSession } from './session.ts';

const folder = mkdtempSync(join(tmpdir(), 'wherry-other-cluster-'));
const server = createServer((_, response) => response.end('{}')).listen(0, '127.0.0.1');
await once(server, 'listening');
afterAll(() => {
  server.close();
  server.closeAllConnections();
  rmSync(folder, { recursive: true });
});

function write(name, path = '') {
  const file = join(folder, name);
  const cluster = { server: `http://127.0.0.1:${server.address().port}${path}` };
  const contexts = [{ name: 'work', context: { cluster: 'c', user: 'u' } }];
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, JSON.stringify({ 'current-context': 'work', contexts, clusters: [{ name: 'c', cluster }] }));
  return file;
}

const first = write('first/kubeconfig');
const copy = write('copy-of-first');
const own = write('.kube/config');
write('second/kubeconfig', '/second');

async function warningsOf(environment, work) {
  const warnings = [];
  await work({
    home: folder,
    environment: { HOME: folder, ...environment },
    machine: nodeMachine,
    terminal: { err: (line) => warnings.push(line) },
    clock: systemClock,
    signal: new AbortController().signal,
    checkClusterFormat() {},
  });
  return warnings;
}

const overruled = (name) => [`Warning: KUBECONFIG overrules WHERRY_CLUSTER=${name}: this command uses ${first}`];
const fallenBack = [`Warning: there is no local cluster "default": this command uses the context "work" of ${own}`];

test.each([
  [{ KUBECONFIG: first, WHERRY_CLUSTER: 'second' }, {}, 'GET /', overruled('second')],
  [{ KUBECONFIG: first, WHERRY_CLUSTER: 'absent' }, {}, 'POST /', overruled('absent')],
  [{ KUBECONFIG: first, WHERRY_CLUSTER: 'first' }, {}, 'POST /', []],
  [{ KUBECONFIG: copy, WHERRY_CLUSTER: 'first' }, {}, 'POST /', []],
  [{ KUBECONFIG: first, WHERRY_CLUSTER: 'second' }, { kubeconfig: first }, 'POST /', []],
  [{ KUBECONFIG: own }, {}, 'POST /', []],
  [{ WHERRY_CLUSTER: 'first' }, {}, 'POST /', []],
  [{}, {}, 'DELETE /', fallenBack],
  [{}, {}, 'GET /', []],
  [{}, {}, 'PATCH /pods/a?dryRun=All', []],
  [{}, {}, 'POST /apis/authorization.k8s.io/v1/selfsubjectaccessreviews', []],
  [{}, { kubeconfig: own }, 'POST /', []],
])('a command warns at most once, case %$', async (environment, flags, line, expected) => {
  const [method, path] = line.split(' ');
  const send = (context) => withSession(context, flags, ({ client }) => client.raw({ method, path }).then(readBody));
  const sendTwice = (context) => send(context).then(() => send(context));
  expect(await warningsOf(environment, sendTwice)).toEqual(expected);
});

test('a stream to a container and a change of the kubeconfig count as writes', async () => {
  const stream = (context) => withSession(context, {}, ({ authenticate }) => authenticate());
  const change = (context) => locked(context, {}, async () => undefined);
  expect(await warningsOf({}, stream)).toEqual(fallenBack);
  expect(await warningsOf({}, change)).toEqual(fallenBack);
  expect(await warningsOf({ KUBECONFIG: first, WHERRY_CLUSTER: 'second' }, change)).toEqual(overruled('second'));
});
