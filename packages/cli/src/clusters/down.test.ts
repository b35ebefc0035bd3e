import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { clusterLayout, identify, stateOf, withLock, writeLocation } from '@wherry/clusters/home';
import { systemClock } from '@wherry/daemon';
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { findOrigin, rejectCopy } from '../daemons/origin.ts';
import { writeRecord } from '../daemons/records.ts';
import { defaultPorts } from '../state/config.ts';
import { writeConfig } from '../state/stored-config.ts';
import { runDown } from './down.ts';

let home: string;
let said: string[];
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'wherry-down-'));
  said = [];
});
afterEach(() => rmSync(home, { recursive: true }));

const at = (path) => join(home, path);

function write(...paths) {
  for (const path of paths) {
    mkdirSync(dirname(at(path)), { recursive: true });
    writeFileSync(at(path), '');
  }
}

function down(name, remove = true) {
  const context = {
    home,
    terminal: { out() {}, status() {}, err: (line) => said.push(line) },
    clock: systemClock,
    signal: new AbortController().signal,
    environment: { DOCKER_HOST: `unix://${home}/no-engine.sock` },
    platform: process.platform,
    pid: process.pid,
  };
  return runDown(context, name, remove);
}

async function makeCluster(name) {
  const layout = clusterLayout(home, name);
  write(`${name}/pki/ca.key`, `${name}/data/store-1/log`);
  const config = { name, stores: 1, apiservers: 1, nodes: 0, runtime: 'docker', profile: 'fast', ports: defaultPorts };
  await writeConfig(layout, config);
  await writeLocation(layout.folder);
  return layout;
}

async function startDaemon(layout, release = 'this') {
  const child = spawn('sh', ['-c', 'read line']);
  onTestFinished(() => void child.kill('SIGKILL'));
  await once(child, 'spawn');
  const flags = [`--data-dir=${layout.data}/store-1`];
  const spec = { name: 'store-1', kind: 'store', order: 0, flags, addresses: [], probe: {} };
  const record = { spec, process: identify(child.pid) };
  await writeRecord(layout, record);
  if (release === '0.2.0') {
    writeFileSync(join(layout.run, 'store-1.json'), JSON.stringify(record));
    rmSync(join(layout.folder, 'location.json'));
  }
  return () => stateOf(record.process);
}

describe.each(['this', '0.2.0'])('a running cluster of release %s', (release) => {
  test('outlives the removal of its copy', async () => {
    const state = await startDaemon(await makeCluster('one'), release);
    cpSync(at('one'), at('copy'), { recursive: true });
    await down('copy', false);
    expect(() => rejectCopy(clusterLayout(home, 'copy'))).toThrow(`is a copy of ${at('one')}`);
    await down('copy');
    expect(readdirSync(home)).toEqual(['one']);
    expect(state()).toBe('running');
  });

  test.each([
    ['its new place', renameSync],
    ['a link', symlinkSync],
  ])('is stopped through %s', async (_, reach) => {
    const state = await startDaemon(await makeCluster('one'), release);
    reach(at('one'), at('two'));
    await down('two', false);
    expect(state()).toBe('gone');
  });
});

test('down waits while a daemon is being restarted', async () => {
  const layout = await makeCluster('one');
  const state = await startDaemon(layout);
  const { stopped } = await withLock(layout, process.pid, async () => {
    const stopped = down('one', false);
    await expect.poll(() => said.join()).toContain('waiting for another command');
    expect(state()).toBe('running');
    return { stopped };
  });
  await stopped;
  expect(state()).toBe('gone');
});

test.each([
  ['joined.json', 'is a node that joined a cluster elsewhere'],
  ['machines.json', 'has become a cluster of machines'],
])('down leaves a folder to which the command before it has added %s', async (record, message) => {
  const { stopped } = await withLock(clusterLayout(home, 'one'), process.pid, async () => {
    const stopped = down('one');
    await expect.poll(() => said.join()).toContain('waiting for another command');
    writeFileSync(at(`one/${record}`), '{}');
    return { stopped };
  });
  await expect(stopped).rejects.toThrow(message);
  expect(existsSync(at(`one/${record}`))).toBe(true);
});

test('a copy is told from its original when that has moved', async () => {
  const layout = await makeCluster('one');
  cpSync(at('one'), at('backup'), { recursive: true });
  const state = await startDaemon(layout);
  cpSync(at('one'), at('copy'), { recursive: true });
  renameSync(at('one'), at('two'));
  const kinds = ['backup', 'copy', 'two'].map((name) => findOrigin(clusterLayout(home, name))?.kind);
  expect(kinds).toEqual(['restored', 'copied', 'moved']);
  await down('copy');
  expect(state()).toBe('running');
});

test("deleting the copy of a container's folder does not ask the engine", async () => {
  const engine = { host: `unix://${home}/no-engine.sock` };
  const record = { engine, container: 'wherry-one', prefix: 'wherry-one-01234567', home, port: 1, published: [] };
  write('one/kubeconfig');
  writeFileSync(at('one/container.json'), JSON.stringify(record));
  cpSync(at('one'), at('copy'), { recursive: true });
  await down('copy');
  expect(readdirSync(home)).toEqual(['one']);
});

test.each([
  [['mine/monday.db']],
  [['mine/data/table', 'mine/logs/today', 'mine/faults/list']],
  [['mine/kubeconfig']],
  [['mine/cluster.json', 'mine/notes.txt']],
  [['mine']],
])('%j is no cluster, and stays', async (paths) => {
  write(...paths);
  await down('mine', false);
  await expect(down('mine')).rejects.toThrow('There is no cluster "mine"');
  expect(paths.filter((path) => existsSync(at(path)))).toEqual(paths);
});

test.each([
  [['one/lock', 'one/.cluster.json.12-1.tmp']],
  [['one/cluster.json', 'one/cluster.json.copy']],
  [['one/pki/ca.key', 'one/kubeconfig']],
  [['one/cluster.json', 'one/pki/ca.crt', 'one/data/store-1/log', 'one/notes.txt']],
])('the half-made or damaged %j is removed', async (paths) => {
  write(...paths);
  await down('one');
  expect(readdirSync(home)).toEqual([]);
  expect(said).toContain('Cluster "one" is removed');
});

test("another program's cluster.json beside a kubeconfig does not make its folder a copy", () => {
  write('project/kubeconfig');
  writeFileSync(at('project/cluster.json'), JSON.stringify({ name: 'production' }));
  expect(findOrigin(clusterLayout(home, 'project'))).toBeUndefined();
});

test('a cluster that does not exist is not reported as removed', async () => {
  await down('one');
  expect(said.at(-1)).toContain('There is no cluster "one"');
});

test('a folder that is a link is removed with its target, but not through a second link', async () => {
  mkdirSync(at('disk'));
  symlinkSync(at('disk'), at('one'));
  await makeCluster('one');
  symlinkSync(at('disk'), at('copy'));
  await expect(down('copy')).rejects.toThrow('is only a link');
  rmSync(at('copy'));
  await down('one');
  expect(readdirSync(home)).toEqual([]);
});

test.each(['data', 'pki', 'data/store-1'])('a linked %s is neither followed nor reported as removed', async (part) => {
  await makeCluster('one');
  renameSync(at(`one/${part}`), at('disk'));
  symlinkSync(at('disk'), at(`one/${part}`));
  cpSync(at('one'), at('copy'), { recursive: true });
  await down('copy');
  await expect(down('one')).rejects.toThrow(`${at(`one/${part}`)} is a link`);
  expect(readdirSync(at('disk'))).toHaveLength(1);
  rmSync(at('disk'), { recursive: true });
  await down('one');
  expect(readdirSync(home)).toEqual([]);
});
