import type { ContainerInspectInfo } from 'dockerode';
import { describe, expect, it } from 'vitest';
import { containerSpec, sandboxSpec as sandbox, nodeSettings as settings } from '../../testing/specs.ts';
import type { ContainerSpec } from '../runtime.ts';
import { containerOptions, sandboxOptions } from './create-options.ts';
import { frames } from './frames.ts';
import { readContainer } from './inspect.ts';
import { isOwned, ownedFilter } from './labels.ts';

const container = { ...containerSpec, user: { uid: 1000, gid: 5, supplementalGroups: [5, 7] } };

describe('create options', () => {
  it('give a sandbox no network, and the node’s when asked', () => {
    expect(sandboxOptions(settings, sandbox, undefined).HostConfig?.NetworkMode).toBe('none');
    expect(sandboxOptions(settings, { ...sandbox, hostNetwork: true }, undefined).HostConfig?.NetworkMode).toBe('host');
    const joined = sandboxOptions({ ...settings, anchor: 'abc' }, { ...sandbox, hostNetwork: true }, undefined);
    expect(joined.HostConfig?.NetworkMode).toBe('container:abc');
    expect(joined.Hostname).toBeUndefined();
  });

  it('ask for no OOM score below 0 where it is forbidden', () => {
    expect(sandboxOptions(settings, sandbox, undefined).HostConfig?.OomScoreAdj).toBe(0);
    expect(
      containerOptions({ ...settings, negativeOomScores: true }, container, undefined).HostConfig?.OomScoreAdj,
    ).toBe(-997);
  });

  it('take profiles, an open /proc and a limit of processes', () => {
    const security = {
      ...container.security,
      seccomp: { file: 'f' },
      appArmor: 'mine',
      isProcUnmasked: true,
      noNewPrivileges: false,
    };
    const spec = { ...container, security, seccompProfile: '{}', runtimeHandler: 'runc' };
    expect(containerOptions({ ...settings, podPidsMax: 100 }, spec, undefined).HostConfig).toMatchObject({
      SecurityOpt: ['seccomp={}', 'apparmor=mine'],
      MaskedPaths: [],
      PidsLimit: 100,
      Runtime: 'runc',
    });
  });

  it('put sandbox and containers into the pod’s control group, which then counts processes', () => {
    const limited = { ...settings, podPidsMax: 100 };
    const group = '/kubepods/burstable/podu';
    expect(sandboxOptions(limited, sandbox, group).HostConfig?.CgroupParent).toBe(group);
    const host = containerOptions(limited, container, group).HostConfig;
    expect([host?.CgroupParent, host?.PidsLimit]).toEqual([group, undefined]);
  });

  it('join a container to its sandbox and confine it', () => {
    const { HostConfig: host, ...options } = containerOptions(settings, container, undefined);
    expect(options).toMatchObject({ name: 'k8s_main_p_ns_u_2', Entrypoint: ['/run'], Env: ['A=b'], User: '1000:5' });
    expect(host).toMatchObject({
      NetworkMode: 'container:s',
      IpcMode: 'container:s',
      PidMode: 'container:s',
      Binds: ['/h:/c:ro,rslave'],
      CpuQuota: 25_000,
      MemorySwap: 1 << 20,
      CapAdd: ['NET_ADMIN'],
      SecurityOpt: ['no-new-privileges'],
      GroupAdd: ['7'],
      RestartPolicy: { Name: 'no' },
    });
  });

  const hostWith = (security: Partial<ContainerSpec['security']>) =>
    containerOptions(
      { ...settings, hostMaskedPaths: ['/sys/cpu0'] },
      { ...container, seccompProfile: '{}', security: { ...container.security, ...security } },
      undefined,
    ).HostConfig;

  it.each([
    [['NET_RAW', 'SYS_TIME'], ['net_raw'], ['SYS_TIME'], ['NET_RAW']],
    [['all', 'KILL'], ['ALL'], ['KILL'], ['ALL']],
    [['ALL'], ['CAP_CHOWN'], ['ALL'], ['CHOWN']],
    [['KILL'], ['ALL', 'KILL'], [], ['ALL', 'KILL']],
    [['NOPE', 'CAP_ALL'], ['NOPE'], [], []],
  ])('add capabilities %j and drop %j', (addCapabilities, dropCapabilities, CapAdd, CapDrop) => {
    expect(hostWith({ addCapabilities, dropCapabilities })).toMatchObject({ CapAdd, CapDrop });
  });

  it('mask paths and filter system calls, but not for a privileged container', () => {
    expect(hostWith({})?.MaskedPaths).toEqual(expect.arrayContaining(['/proc/interrupts', '/sys/cpu0']));
    expect(hostWith({ privileged: true, noNewPrivileges: false })).toMatchObject({
      MaskedPaths: [],
      ReadonlyPaths: [],
      SecurityOpt: ['seccomp=unconfined'],
    });
  });

  it('mount paths with colons too', () => {
    const mounts = [{ ...container.mounts[0], hostPath: '/dev/pci-0:1' }] as ContainerSpec['mounts'];
    expect(containerOptions(settings, { ...container, mounts }, undefined).HostConfig).toMatchObject({
      Binds: [],
      Mounts: [{ Type: 'bind', Source: '/dev/pci-0:1', Target: '/c', BindOptions: { Propagation: 'rslave' } }],
    });
  });

  it('keep a read-only mount from reaching the mounts below it, where the engine would', () => {
    const host = containerOptions({ ...settings, readOnlyIsRecursive: true }, container, undefined).HostConfig;
    expect(host).toMatchObject({
      Binds: [],
      Mounts: [{ ReadOnly: true, BindOptions: { ReadOnlyNonRecursive: true } }],
    });
  });

  it('pass SELinux options, and relabel for all but privileged containers', () => {
    const seLinux = { user: 'u', role: 'r', type: 't', level: 's0:c1,c2' };
    const labels = ['label=user:u', 'label=role:r', 'label=type:t', 'label=level:s0:c1,c2'];
    expect(sandboxOptions(settings, { ...sandbox, seLinux }, undefined).HostConfig?.SecurityOpt.slice(2)).toEqual(
      labels,
    );
    const mounts = container.mounts.map((mount) => ({ ...mount, relabel: true }));
    const hostOf = (privileged: boolean) =>
      containerOptions(
        settings,
        { ...container, mounts, security: { ...container.security, seLinux, privileged } },
        undefined,
      ).HostConfig;
    expect(hostOf(false)).toMatchObject({
      Binds: ['/h:/c:ro,Z,rslave'],
      SecurityOpt: ['no-new-privileges', ...labels],
    });
    expect(hostOf(true)?.Binds).toEqual(['/h:/c:ro,rslave']);
  });

  it('label everything, so that the kubelet touches only its own containers', () => {
    const labels = containerOptions(settings, container, undefined).Labels ?? {};
    expect(isOwned(settings.owner, labels)).toBe(true);
    expect(isOwned({ cluster: 'c', node: 'other' }, labels)).toBe(false);
    // An anchor carries cluster and node too, but no pod.
    expect(isOwned(settings.owner, { 'io.wherry.cluster': 'c', 'io.wherry.node': 'n' })).toBe(false);
    expect(ownedFilter(settings.owner, 'u')).toEqual([
      'io.wherry.cluster=c',
      'io.wherry.node=n',
      'io.kubernetes.pod.uid=u',
    ]);
  });
});

describe('readContainer', () => {
  const read = (state: Partial<ContainerInspectInfo['State']>) => {
    const never = '0001-01-01T00:00:00Z';
    const full = {
      Running: false,
      Paused: false,
      Restarting: false,
      ExitCode: 0,
      Error: '',
      OOMKilled: false,
      StartedAt: never,
      FinishedAt: never,
      ...state,
    };
    const info = { Id: 'x', Created: '2025-01-01T00:00:00Z', State: full, Config: { Labels: {} }, HostConfig: {} };
    return readContainer(info as unknown as ContainerInspectInfo);
  };
  const at = { StartedAt: '2025-01-01T00:00:01Z', FinishedAt: '2025-01-01T00:00:02Z' };
  it.each([
    [{}, { phase: 'created' }],
    [
      { Running: true, StartedAt: at.StartedAt },
      { phase: 'running', cgroup: { memoryBytes: 0 } },
    ],
    [{ StartedAt: at.FinishedAt, FinishedAt: at.StartedAt }, { startedAtMs: Date.parse(at.StartedAt) }],
    [{ ...at }, { phase: 'exited', exitCode: 0, reason: 'Completed' }],
    [
      { ...at, ExitCode: 2 },
      { phase: 'exited', exitCode: 2, reason: 'Error' },
    ],
    [
      { ...at, ExitCode: 137, OOMKilled: true },
      { phase: 'exited', reason: 'OOMKilled' },
    ],
    [
      { ExitCode: 127, Error: 'no such file' },
      { phase: 'exited', exitCode: 128, reason: 'StartError', message: 'no such file' },
    ],
  ])('%#', (state, expected) => {
    expect(read(state)).toMatchObject(expected);
  });
});

describe('frames', () => {
  it('are found across any chunk boundaries', async () => {
    const frame = (kind: number, text: string) => {
      const header = Buffer.alloc(8);
      header[0] = kind;
      header.writeUInt32BE(text.length, 4);
      return Buffer.concat([header, Buffer.from(text)]);
    };
    const whole = Buffer.concat([frame(1, 'out'), frame(2, 'err'), frame(1, '')]);
    for (const size of [1, 3, 8, 100]) {
      async function* pieces() {
        for (let offset = 0; offset < whole.length; offset += size) {
          yield whole.subarray(offset, offset + size);
        }
      }
      const found: string[] = [];
      for await (const { stream, payload } of frames(pieces())) {
        found.push(`${stream}:${payload}`);
      }
      expect(found).toEqual(['stdout:out', 'stderr:err', 'stdout:']);
    }
  });

  it('refuse a malformed stream', async () => {
    async function* text() {
      yield Buffer.from('plain text of a terminal');
    }
    await expect(frames(text()).next()).rejects.toThrow(RangeError);
  });
});

it.each([
  [10 << 20, 5, 10 << 20, 5],
  [100 << 20, 8, 100 << 20, 8],
  [100 << 20, 2, 40 << 20, 5],
  [1 << 10, 10, 5 << 20, 10],
  [-1, 8, 2 ** 47, 8],
])('for logs of %i bytes in %i files, the engine keeps %i bytes in %i files', (bytesMax, filesMax, size, files) => {
  const { HostConfig } = containerOptions({ ...settings, logLimits: { bytesMax, filesMax } }, container, undefined);
  expect(HostConfig.LogConfig.Config).toMatchObject({ 'max-size': `${size}`, 'max-file': `${files}` });
});
