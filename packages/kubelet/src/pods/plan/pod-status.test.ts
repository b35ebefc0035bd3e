import type { Container, Pod } from '@wherry/api';
import { jsonEqual } from '@wherry/formats';
import { describe, expect, it } from 'vitest';
import { noProbeStatuses } from '../../probes/plan/probe-status.ts';
import type { RuntimeContainer, RuntimePod, StartFailure } from '../../runtime/plan/runtime-state.ts';
import { type PodStatusInputs, podStatus, rejectedStatus, statusPatch } from './pod-status.ts';

const nowMs = Date.UTC(2025, 0, 1, 12);
const container = (name: string, more: Partial<Container> = {}): Container => ({ name, image: 'x:1', ...more });

function pod(more: Partial<NonNullable<Pod['spec']>> = {}, status: Pod['status'] = {}): Pod {
  return {
    metadata: { name: 'p', namespace: 'ns', uid: 'u', generation: 3 },
    spec: { containers: [container('c')], ...more },
    status,
  };
}

function ran(name: string, phase: RuntimeContainer['phase'], more: Partial<RuntimeContainer> = {}): RuntimeContainer {
  const base = {
    podUid: 'u',
    name,
    attempt: 0,
    specHash: '',
    image: 'x:1',
    imageId: 'sha256:1',
    sandboxId: 's',
    graceSeconds: 30,
  };
  return {
    id: `${name}${more.attempt ?? 0}`,
    ...base,
    phase,
    createdAtMs: nowMs - 5000,
    startedAtMs: nowMs - 4000,
    ...more,
  };
}

function runtime(...containers: RuntimeContainer[]): RuntimePod {
  const sandbox = {
    id: 's',
    podUid: 'u',
    attempt: 0,
    ready: true,
    createdAtMs: 0,
    hostNetwork: false,
    ips: ['10.0.0.9'],
  };
  return { uid: 'u', name: 'p', namespace: 'ns', sandboxes: containers.length > 0 ? [sandbox] : [], containers };
}

function status(spec: Pod, state: RuntimePod, more: Partial<PodStatusInputs> = {}) {
  return podStatus(spec, {
    runtimeName: 'docker',
    runtime: state,
    probes: noProbeStatuses,
    startFailures: new Map(),
    terminal: false,
    hostIps: ['192.0.2.1'],
    nowMs,
    ...more,
  });
}

const failures = (name: string, failure: StartFailure) => new Map([[name, failure]]);

describe('podStatus of a terminated pod', () => {
  const done = (name: string) => ran(name, 'exited', { exitCode: 0 });
  const two = { initContainers: [container('i'), container('j')] };
  const unknown = 'ContainerStatusUnknown';
  const waits = 'PodInitializing';

  it.each([
    ['before anything ran', {}, [], [unknown]],
    [
      'with a container that never ran',
      { containers: [container('c'), container('d')] },
      [done('c')],
      ['Completed', unknown],
    ],
    ['before its first init container', two, [], [unknown, waits, waits]],
    ['between init containers', two, [done('i')], ['Completed', waits, waits]],
    ['after its init containers', two, [done('i'), done('j')], ['Completed', 'Completed', unknown]],
  ])('is Failed %s', (_, spec, containers, reasons) => {
    const shown = status(pod(spec), runtime(...containers), { terminal: true });
    const all = [...(shown.initContainerStatuses ?? []), ...(shown.containerStatuses ?? [])];
    expect(shown.phase).toBe('Failed');
    expect(all.map(({ state }) => (state?.terminated ?? state?.waiting)?.reason)).toEqual(reasons);
  });

  it('stays Initialized when it fails and its sidecar has stopped', () => {
    const spec = pod({ initContainers: [container('s', { restartPolicy: 'Always' })] });
    const shown = status(spec, runtime(done('s'), ran('c', 'exited', { exitCode: 1 })), { terminal: true });
    expect(shown.conditions?.find(({ type }) => type === 'Initialized')?.status).toBe('True');
  });
});

describe('podStatus', () => {
  it('sorts containers by name, and init containers as the spec does', () => {
    const list = (suffix: string) => [container(`b${suffix}`), container(`a${suffix}`)];
    const shown = status(
      pod({ initContainers: list('i'), containers: list(''), ephemeralContainers: list('e') }),
      runtime(),
    );
    const lists = [shown.initContainerStatuses, shown.containerStatuses, shown.ephemeralContainerStatuses];
    expect(lists.map((one) => one?.map(({ name }) => name).join())).toEqual(['bi,ai', 'a,b', 'ae,be']);
    expect(shown.ephemeralContainerStatuses?.[0]).not.toHaveProperty('started');
  });

  it('shows mounts, and the address on the node’s network, before anything runs', () => {
    const volumeMounts = [{ name: 'v', mountPath: '/v' }];
    const shown = status(pod({ hostNetwork: true, containers: [container('c', { volumeMounts })] }), runtime());
    expect(shown).toMatchObject({ podIP: '192.0.2.1', containerStatuses: [{ volumeMounts }] });
  });

  it('shows a pod that has not begun as Pending, its containers as ContainerCreating', () => {
    const shown = status(pod(), runtime());
    expect(shown.phase).toBe('Pending');
    expect(shown.containerStatuses?.[0]?.state).toEqual({ waiting: { reason: 'ContainerCreating' } });
    const ready = shown.conditions?.find(({ type }) => type === 'Ready');
    expect(ready).toMatchObject({
      status: 'False',
      reason: 'ContainersNotReady',
      message: 'containers with unready status: [c]',
      observedGeneration: 3,
    });
    expect(shown.podIP).toBeUndefined();
  });

  it('shows containers behind init containers as PodInitializing', () => {
    const shown = status(pod({ initContainers: [container('i')] }), runtime(ran('i', 'running')));
    expect(shown.phase).toBe('Pending');
    expect(shown.containerStatuses?.[0]?.state?.waiting?.reason).toBe('PodInitializing');
    expect(shown.conditions?.find(({ type }) => type === 'Initialized')).toMatchObject({
      status: 'False',
      reason: 'ContainersNotInitialized',
      message: 'containers with incomplete status: [i]',
    });
  });

  it('lists all addresses of the pod and of its node, and the primary ones separately', () => {
    const hostIps = ['192.0.2.1', '2001:db8::1'];
    const own = runtime(ran('c', 'running'));
    const sandboxes = own.sandboxes.map((sandbox) => ({ ...sandbox, ips: ['10.0.0.9', 'fd00::9'] }));
    const hostIPs = hostIps.map((ip) => ({ ip }));
    expect(status(pod(), { ...own, sandboxes }, { hostIps })).toMatchObject({
      hostIP: '192.0.2.1',
      hostIPs,
      podIP: '10.0.0.9',
      podIPs: [{ ip: '10.0.0.9' }, { ip: 'fd00::9' }],
    });
    const onNode = own.sandboxes.map(({ ips: _, ...sandbox }) => ({ ...sandbox, hostNetwork: true }));
    const shown = status(pod({ hostNetwork: true }), { ...own, sandboxes: onNode }, { hostIps });
    expect(shown.podIPs).toEqual(hostIPs);
  });

  it('is Running and Ready once the container runs and has no probe', () => {
    const shown = status(pod(), runtime(ran('c', 'running')));
    expect(shown).toMatchObject({ phase: 'Running', podIP: '10.0.0.9', hostIP: '192.0.2.1', qosClass: 'BestEffort' });
    expect(shown.containerStatuses?.[0]).toMatchObject({
      ready: true,
      started: true,
      restartCount: 0,
      containerID: 'docker://c0',
    });
    expect(shown.conditions?.every((condition) => condition.status === 'True')).toBe(true);
  });

  it('is not ready before its readiness probe has passed', () => {
    const spec = pod({ containers: [container('c', { readinessProbe: {} })] });
    expect(status(spec, runtime(ran('c', 'running'))).containerStatuses?.[0]).toMatchObject({
      ready: false,
      started: true,
    });
    const probes = { ...noProbeStatuses, readiness: () => 'success' as const };
    expect(status(spec, runtime(ran('c', 'running')), { probes }).containerStatuses?.[0]?.ready).toBe(true);
  });

  it('is not started before its startup probe has passed, regardless of readiness', () => {
    const spec = pod({ containers: [container('c', { readinessProbe: {}, startupProbe: {} })] });
    const probes = { ...noProbeStatuses, readiness: () => 'success' as const };
    expect(status(spec, runtime(ran('c', 'running')), { probes }).containerStatuses?.[0]).toMatchObject({
      ready: false,
      started: false,
    });
  });

  it('shows a crash loop as waiting, with the last run and the count of restarts', () => {
    const dead = ran('c', 'exited', { attempt: 2, exitCode: 3, reason: 'Error', finishedAtMs: nowMs });
    const failure = { reason: 'CrashLoopBackOff', message: 'back-off 20s restarting failed container=c pod=p_ns(u)' };
    const shown = status(pod(), runtime(dead), { startFailures: failures('c', failure) });
    expect(shown.phase).toBe('Running');
    expect(shown.containerStatuses?.[0]).toMatchObject({
      restartCount: 2,
      ready: false,
      state: { waiting: failure },
      lastState: { terminated: { exitCode: 3, reason: 'Error' } },
    });
  });

  it('keeps showing the end of a container that will not be restarted', () => {
    const dead = ran('c', 'exited', { exitCode: 137, reason: 'OOMKilled', finishedAtMs: nowMs });
    const shown = status(pod({ restartPolicy: 'Never' }), runtime(dead));
    expect(shown.phase).toBe('Failed');
    expect(shown.containerStatuses?.[0]?.state?.terminated).toMatchObject({ exitCode: 137, reason: 'OOMKilled' });
  });

  it('keeps the reason OOMKilled when the engine no longer reports it', () => {
    const dead = ran('c', 'exited', { exitCode: 137, reason: 'OOMKilled', finishedAtMs: nowMs });
    const before = status(pod(), runtime(dead));
    const now = { ...dead, reason: 'Error' };
    expect(status(pod({}, before), runtime(now))).toMatchObject({ containerStatuses: before.containerStatuses });
    const again = status(pod({}, before), runtime(ran('c', 'running', { attempt: 1 }), now));
    expect(again.containerStatuses?.[0]?.lastState).toEqual(before.containerStatuses?.[0]?.state);
  });

  it('succeeds when all containers did and none is restarted', () => {
    const done = ran('c', 'exited', { exitCode: 0, reason: 'Completed', finishedAtMs: nowMs });
    const shown = status(pod({ restartPolicy: 'OnFailure' }), runtime(done));
    expect(shown.phase).toBe('Succeeded');
    expect(shown.conditions?.find(({ type }) => type === 'Ready')).toMatchObject({
      status: 'False',
      reason: 'PodCompleted',
    });
  });

  it('fails when an init container failed permanently', () => {
    const dead = ran('i', 'exited', { exitCode: 1, reason: 'Error', finishedAtMs: nowMs });
    expect(status(pod({ restartPolicy: 'Never', initContainers: [container('i')] }), runtime(dead)).phase).toBe(
      'Failed',
    );
  });

  it('follows the restart policy of each container that has one', () => {
    const exited = (exitCode: number) => runtime(ran('c', 'exited', { exitCode, finishedAtMs: nowMs }));
    const phaseOf = (own: Partial<Container>, restartPolicy: string, exitCode: number) =>
      status(pod({ containers: [container('c', own)], restartPolicy }), exited(exitCode)).phase;
    const onExit42 = { action: 'Restart', exitCodes: { operator: 'In', values: [42] } };
    const rules = { restartPolicy: 'Never', restartPolicyRules: [onExit42] };
    expect(phaseOf({ restartPolicy: 'Never' }, 'Always', 1)).toBe('Failed');
    expect(phaseOf({ restartPolicy: 'Always' }, 'Never', 1)).toBe('Running');
    expect(phaseOf(rules, 'Never', 42)).toBe('Running');
    expect(phaseOf(rules, 'Always', 1)).toBe('Failed');
  });

  it('lists ephemeral containers separately, never ready and never waiting for a restart', () => {
    const spec = pod({ ephemeralContainers: [{ name: 'd' }] });
    const { phase, ephemeralContainerStatuses } = status(spec, runtime(ran('c', 'running'), ran('d', 'running')));
    expect(phase).toBe('Running');
    expect(ephemeralContainerStatuses?.[0]).toMatchObject({ name: 'd', ready: false, state: { running: {} } });
    const over = runtime(ran('c', 'running'), ran('d', 'exited', { exitCode: 1, finishedAtMs: nowMs }));
    const startFailures = failures('d', { reason: 'CrashLoopBackOff', message: '' });
    const after = status(spec, over, { startFailures });
    expect(after.ephemeralContainerStatuses?.[0]?.state?.terminated?.exitCode).toBe(1);
    expect(after.phase).toBe('Running');
  });

  it('is Failed or Succeeded by exit codes once terminal, whatever the restart policy', () => {
    const end = (exitCode: number) =>
      status(pod(), runtime(ran('c', 'exited', { exitCode, finishedAtMs: nowMs })), { terminal: true }).phase;
    expect([end(0), end(143)]).toEqual(['Succeeded', 'Failed']);
  });

  it('never leaves a terminal phase', () => {
    expect(status(pod({}, { phase: 'Failed' }), runtime(ran('c', 'running'))).phase).toBe('Failed');
  });

  it('reports a running container that vanished as lost, and counts the restart', () => {
    const old = {
      name: 'c',
      image: 'x:1',
      imageID: '',
      ready: true,
      restartCount: 1,
      state: { running: { startedAt: '' } },
    };
    const shown = status(pod({}, { containerStatuses: [old] }), runtime());
    expect(shown.containerStatuses?.[0]).toMatchObject({
      restartCount: 2,
      lastState: { terminated: { exitCode: 137, reason: 'ContainerStatusUnknown' } },
    });
  });

  it('keeps the time of a condition that did not change', () => {
    const before = '2024-01-01T00:00:00Z';
    const known = { conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: before }] };
    const shown = status(pod({}, known), runtime(ran('c', 'running')));
    expect(shown.conditions?.find(({ type }) => type === 'Ready')?.lastTransitionTime).toBe(before);
    expect(shown.conditions?.find(({ type }) => type === 'ContainersReady')?.lastTransitionTime).toBe(
      '2025-01-01T12:00:00Z',
    );
  });

  it('waits for readiness gates', () => {
    const spec = { readinessGates: [{ conditionType: 'example.com/gate' }] };
    const ready = (given: Pod['status']) =>
      status(pod(spec, given), runtime(ran('c', 'running'))).conditions?.find(({ type }) => type === 'Ready');
    expect(ready({})).toMatchObject({
      status: 'False',
      reason: 'ReadinessGatesNotReady',
      message: 'corresponding condition of pod readiness gate "example.com/gate" does not exist.',
    });
    expect(ready({ conditions: [{ type: 'example.com/gate', status: 'True' }] })?.status).toBe('True');
  });

  it('shows the kubelet’s own termination reason', () => {
    const termination = { reason: 'DeadlineExceeded', message: 'too long' };
    const dead = ran('c', 'exited', { exitCode: 137, finishedAtMs: nowMs });
    expect(status(pod(), runtime(dead), { termination, terminal: true })).toMatchObject({
      phase: 'Failed',
      ...termination,
    });
  });
});

describe('statusPatch', () => {
  it('removes the old address when a new sandbox has another', () => {
    const old = { podIP: '10.0.0.2', podIPs: [{ ip: '10.0.0.2' }], hostIPs: [{ ip: '1.1.1.1' }] };
    const next = { podIP: '10.0.0.3', podIPs: [{ ip: '10.0.0.3' }], hostIPs: [{ ip: '1.1.1.1' }] };
    expect(statusPatch(old, next)).toEqual({
      podIP: '10.0.0.3',
      podIPs: [{ ip: '10.0.0.2', $patch: 'delete' }, { ip: '10.0.0.3' }],
    });
  });

  it('is empty when nothing changed', () => {
    const shown = status(pod(), runtime(ran('c', 'running')));
    expect(statusPatch({ ...shown, nominatedNodeName: 'n' }, shown)).toBeUndefined();
  });

  it('includes only changed fields and conditions, and clears a removed reason', () => {
    const old = {
      phase: 'Pending',
      conditions: [
        { type: 'Ready', status: 'False', reason: 'ContainersNotReady', message: 'm' },
        { type: 'Initialized', status: 'True' },
      ],
    };
    const next = {
      phase: 'Running',
      conditions: [
        { type: 'Ready', status: 'True' },
        { type: 'Initialized', status: 'True' },
      ],
    };
    expect(statusPatch(old, next)).toEqual({
      phase: 'Running',
      conditions: [{ type: 'Ready', status: 'True', reason: null, message: null }],
    });
  });
});

describe('jsonEqual', () => {
  it('ignores the order of keys and absent values', () => {
    expect(jsonEqual({ a: 1, b: [{ c: 2 }] }, { b: [{ c: 2 }], a: 1, d: undefined })).toBe(true);
    expect(jsonEqual({ a: [1, 2] }, { a: [2, 1] })).toBe(false);
    expect(jsonEqual([], {})).toBe(false);
  });
});

describe('a rejected pod', () => {
  const rejection = { reason: 'SysctlForbidden', message: 'forbidden sysctl' };

  it('gets no conditions', () => {
    expect(rejectedStatus(pod(), rejection, nowMs).conditions).toEqual([]);
  });

  it('is not ready any more if it was', () => {
    const ready = pod({}, { conditions: [{ type: 'Ready', status: 'True' }] });
    expect(rejectedStatus(ready, rejection, nowMs).conditions).toMatchObject([{ type: 'Ready', status: 'False' }]);
  });
});

it('PodReadyToStartContainers is true once the pod has a sandbox', () => {
  const conditionOf = (state: RuntimePod) =>
    status(pod(), state).conditions?.find(({ type }) => type === 'PodReadyToStartContainers')?.status;
  expect([runtime(), runtime(ran('c', 'created'))].map(conditionOf)).toEqual(['False', 'True']);
});
