import { expect, test } from 'vitest';
import { splitArguments } from './command-line.ts';
import { isRecordedOutput } from './recorded-output.ts';

const readSource = async (path) => [[path, path === 'keys.yaml' ? 'kind: Secret' : 'kind: Pod']];
const isRecorded = (line, code = 0, output = '') =>
  isRecordedOutput(splitArguments(line), { code, output }, readSource);

test.each([
  'get pods,deploy -A -o wide',
  '-n shop get secrets',
  'get pod/a svc/b -oname',
  `get pods -l a=b -o 'jsonpath={range .items[*]}{.metadata.name} {.status.conditions[?(@.type=="Ready")].status}{end}'`,
  'apply -f pods.yaml',
  'patch deployment web -p {}',
  'run web --image a -- sh -c date',
  'rollout status deployment/web',
  'drain node-1 --ignore-daemonsets',
])('the output of %s is recorded, also if it fails', async (line) => {
  expect([await isRecorded(line), await isRecorded(line, 1)]).toEqual([true, true]);
});

test.each(['create secret generic a', 'patch secret/a -p {}', 'apply -f keys.yaml', 'apply -k a', 'daemon start a'])(
  'only the success of %s is recorded',
  async (line) => {
    expect([await isRecorded(line), await isRecorded(line, 1)]).toEqual([true, false]);
  },
);

test('a warning about a Secret is not recorded', async () => {
  expect(await isRecorded('apply -f keys.yaml', 0, 'Warning: too short\nsecret/a created')).toBe(false);
});

test.each([
  'create token default',
  'create -n a token default',
  'create --duration 1h token default',
  'config view --raw',
  'token create',
  'token list',
  'exec a -- env',
  'logs a',
  'describe pod a',
  'events',
  'get events',
  'get widgets',
  'get pod/a widgets/b',
  'get --raw /api/v1/secrets',
  'get secrets -v=8',
  'get secrets -v 8',
  'get secrets -Ao yaml',
  'get secrets -Aoyaml',
  'get secret a --output json',
  'get secret a --template={{.data}}',
  'get secret a -o jsonpath={.data.name}',
  `get secret a -o "jsonpath={['data'].name}"`,
  'get secret a -o jsonpath={..name}',
  'get pod a -o jsonpath={.status}',
  'get pod a -o jsonpath={.metadata.name}{.status.containerStatuses[0].state.terminated.message}',
  'get secrets -o custom-columns=A:.data',
  'create secret generic a --dry-run=client -o yaml',
  'apply view-last-applied secret/a',
  'set env deployment/a --list --resolve',
  'run a --image b -i -- env',
  'run a --image b --attach -- env',
  'daemon logs kubelet-node-1',
  'a-future-command',
])('the output of %s is not recorded', async (line) => {
  expect(await isRecorded(line)).toBe(false);
});
