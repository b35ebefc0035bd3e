import type { ProcessState } from '@wherry/clusters/home';
import { expect, test } from 'vitest';
import type { DaemonKind, DaemonSpec } from '../state/daemon-spec.ts';
import { type DesiredDaemon, meansOutage, planDaemons } from './plan.ts';
import type { ObservedDaemon } from './records.ts';

const spec = (name: string, kind: DaemonKind = 'kubelet'): DaemonSpec => ({
  name,
  kind,
  order: 0,
  flags: [],
  files: [],
  addresses: [],
  probe: { scheme: 'http', host: '127.0.0.1', port: 1 },
});
const desired = (name: string, digest = 'a'): DesiredDaemon => ({ spec: spec(name), command: [], digest });
const observed = (name: string, state: ProcessState, digest = 'a'): ObservedDaemon => ({
  record: { spec: spec(name), command: [], digest, process: { pid: 1, startTime: '1', bootId: 'b' }, startedAt: '' },
  state,
});
const summary = (wanted: DesiredDaemon[], found: ObservedDaemon[]) =>
  planDaemons(wanted, found).map((action) => [
    action.kind,
    'daemon' in action ? action.daemon.spec.name : action.running.record.spec.name,
    action.why,
  ]);

test.each([
  { name: 'first start', wanted: [desired('x')], found: [], plan: [['start', 'x', 'it was never started']] },
  { name: 'runs as it should', wanted: [desired('x')], found: [observed('x', 'running')], plan: [] },
  {
    name: 'died',
    wanted: [desired('x')],
    found: [observed('x', 'gone')],
    plan: [['start', 'x', 'its process is gone']],
  },
  {
    name: 'paused',
    wanted: [desired('x')],
    found: [observed('x', 'paused')],
    plan: [['resume', 'x', 'found paused']],
  },
  {
    name: 'changed',
    wanted: [desired('x', 'b')],
    found: [observed('x', 'running')],
    plan: [['replace', 'x', 'program, flags or certificates changed']],
  },
  {
    name: 'changed while paused',
    wanted: [desired('x', 'b')],
    found: [observed('x', 'paused')],
    plan: [['replace', 'x', 'program, flags or certificates changed']],
  },
  {
    name: 'not wanted',
    wanted: [],
    found: [observed('x', 'running')],
    plan: [['stop', 'x', 'no longer part of the cluster']],
  },
  { name: 'not wanted and dead', wanted: [], found: [observed('x', 'gone')], plan: [] },
])('planDaemons: $name', ({ wanted, found, plan }) => {
  expect(summary(wanted, found)).toEqual(plan);
});

test.each([
  ['no server', [], false],
  ['one store member of three', ['store-1'], false],
  ['two store members of three', ['store-1', 'store-2'], true],
  ['one API server of two', ['apiserver-1'], false],
  ['both API servers', ['apiserver-1', 'apiserver-2'], true],
  ['the balancer', ['balancer'], true],
])('the API was away if up starts %s: %j, %s', (_what, started, wasAway) => {
  const names = ['store-1', 'store-2', 'store-3', 'apiserver-1', 'apiserver-2', 'balancer'];
  const servers = names.map((name) => spec(name, name.split('-')[0]));
  const actions = servers
    .filter(({ name }) => started.includes(name))
    .map((own) => ({ kind: 'start', daemon: { spec: own } }));
  expect(meansOutage(servers, actions)).toBe(wasAway);
});
