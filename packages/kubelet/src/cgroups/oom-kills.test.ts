// Plain files stand in for those of cgroup v2; tests/containers/vm covers the kernel's.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { VirtualClock } from '@wherry/daemon';
import type { ContainerInspectInfo } from 'dockerode';
import { expect, it, onTestFinished } from 'vitest';
import { ExitCauses } from '../runtime/docker/exit-causes.ts';
import { OomKills } from './oom-kills.ts';

function podCgroup() {
  const pod = mkdtempSync(join(tmpdir(), 'wherry-oom-'));
  onTestFinished(() => rmSync(pod, { recursive: true }));
  const events = (kills: number) => `low 0\nhigh 0\nmax 35\noom ${kills}\noom_kill ${kills}\noom_group_kill 0\n`;
  let podKills = 0;
  writeFileSync(join(pod, 'memory.events'), events(0));
  const kills = new OomKills();
  const causes = new ExitCauses(new VirtualClock(), kills);
  return {
    kills,
    causes,
    oomGroup: (id: string) => join(pod, id, 'memory.oom.group'),
    start(id: string) {
      kills.track(id, { pod, container: join(pod, id) });
      mkdirSync(join(pod, id));
      writeFileSync(join(pod, id, 'memory.oom.group'), '0\n');
      writeFileSync(join(pod, id, 'memory.events.local'), events(0));
    },
    oomKill(id: string) {
      writeFileSync(join(pod, id, 'memory.events.local'), events(1));
      writeFileSync(join(pod, 'memory.events'), events(++podKills));
    },
    async end(Id: string, ExitCode: number, OOMKilled = false, Privileged = false) {
      rmSync(join(pod, Id), { recursive: true, force: true });
      const State = { Running: false, OOMKilled, ExitCode, FinishedAt: '1900-01-01T00:00:00Z' };
      const settled = await causes.settled({ Id, State, HostConfig: { Privileged } } as ContainerInspectInfo);
      return [settled.State.ExitCode, settled.State.OOMKilled];
    },
  };
}

it('sets memory.oom.group, and again after systemd has reset it', () => {
  const pod = podCgroup();
  pod.start('a');
  for (let round = 0; round < 2; round++) {
    expect(pod.kills.enforce('a')).toBe(false);
    expect(readFileSync(pod.oomGroup('a'), 'utf8')).toBe('1');
    writeFileSync(pod.oomGroup('a'), '0\n');
  }
  pod.oomKill('a');
  expect(pod.kills.enforce('a')).toBe(true);
});

it('finds an OOM kill of which the engine has neither flag nor event', async () => {
  const pod = podCgroup();
  pod.start('a');
  pod.kills.enforce('a');
  pod.oomKill('a');
  expect(await pod.end('a', 137)).toEqual([137, true]);
});

it('does not blame a container for the OOM kills of others in its pod', async () => {
  const pod = podCgroup();
  for (const id of ['earlier', 'victim', 'beside', 'stopped', 'done']) {
    pod.start(id);
  }
  expect(await pod.end('earlier', 137)).toEqual([137, false]);
  pod.oomKill('victim');
  expect(await pod.end('earlier', 137)).toEqual([137, false]);
  expect(await pod.end('done', 0)).toEqual([0, false]);
  pod.causes.note('stopped', 'kill');
  expect(await pod.end('stopped', 137)).toEqual([137, false]);
  expect(pod.kills.enforce('beside')).toBe(false);
  expect(await pod.end('beside', 137)).toEqual([137, false]);
  pod.start('next');
  expect(await pod.end('next', 137)).toEqual([137, false]);
});

it('fails a container that outlived its killed child before memory.oom.group was set', async () => {
  const pod = podCgroup();
  pod.start('fast');
  pod.oomKill('fast');
  expect(await pod.end('fast', 0, true)).toEqual([137, true]);
  pod.start('nesting');
  expect(await pod.end('nesting', 0, true, true)).toEqual([0, true]);
});
