import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  checkFormat,
  clusterLayout,
  FORMAT_VERSION,
  FORMAT_VERSION_MAX,
  UnknownFormat,
  withLock,
} from '@wherry/clusters/home';
import { systemRandom } from '@wherry/daemon';
import { nodeMachine } from '@wherry/kubectl';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readContainerRecord, writeContainerRecord } from '../container/record.ts';
import { createProgram } from '../program.ts';
import { readJoined, writeJoined } from '../specs/joined-node.ts';
import { defaultPorts } from './config.ts';
import { readConfig, writeConfig } from './stored-config.ts';

let home = '';
const layout = () => clusterLayout(home, 'default');
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'wherry-format-'));
  mkdirSync(layout().folder);
});
afterEach(() => rmSync(home, { recursive: true }));

const cluster = {
  name: 'x',
  stores: 1,
  apiservers: 1,
  nodes: 0,
  runtime: 'docker',
  profile: 'fast',
  failures: 'upstream',
  controllerAccounts: true,
  ports: defaultPorts,
};
const joined = { name: 'x', address: '192.0.2.1', runtime: 'hollow', kubeletArgs: [], proxyArgs: [] };
const container = { engine: { host: 'unix:///x' }, container: 'x', prefix: 'x', home: '/x', port: 1, published: [] };

describe.each([
  ['cluster.json', readConfig, writeConfig, cluster, FORMAT_VERSION_MAX],
  ['joined.json', readJoined, writeJoined, joined, FORMAT_VERSION],
  ['container.json', readContainerRecord, writeContainerRecord, container, FORMAT_VERSION],
])('%s', (name, read, write, fields, formatVersion) => {
  const file = () => join(layout().folder, name);
  const store = (version) => writeFileSync(file(), JSON.stringify({ formatVersion: version, ...fields }));
  const terminal = { out() {}, err() {} };
  const program = () =>
    createProgram({
      home,
      terminal,
      random: systemRandom,
      environment: {},
      pid: process.pid,
      machine: nodeMachine,
      checkClusterFormat: checkFormat,
    });

  it('is written with the format version, and read without it', async () => {
    await write(layout(), fields);
    expect(JSON.parse(readFileSync(file(), 'utf8'))).toEqual({ formatVersion, ...fields });
    expect(read(layout())).toEqual(fields);
  });

  it('is read without a format version', () => {
    store(undefined);
    expect(read(layout())).toMatchObject(fields);
  });

  it.each(['', '{"name": "x', '\0\0\0', 'null', '[]', '{}', '{"name": 1}'])(
    'that is %j is read from its copy',
    async (text) => {
      await write(layout(), fields);
      writeFileSync(file(), text);
      expect(read(layout())).toEqual(fields);
      rmSync(`${file()}.copy`);
      expect(() => read(layout())).toThrow(/it is damaged\. .*"wherry (up|join).* writes (it|the file) anew/);
    },
  );

  it('that is missing is read from its copy', async () => {
    await write(layout(), fields);
    rmSync(file());
    expect(read(layout())).toEqual(fields);
  });

  it.each([FORMAT_VERSION_MAX + 1, 0, 1.5, '1', null])('is refused with format version %j', async (version) => {
    store(version);
    expect(() => read(layout())).toThrow(`${file()} has format version ${JSON.stringify(version)}, and this wherry`);
    await expect(withLock(layout(), process.pid, async () => {})).rejects.toThrow(UnknownFormat);
  });

  it.each([
    'up',
    'down',
    'down --delete',
    'status',
    'reset --force',
    'daemon kill store',
    'node kill node-1',
    'pki renew',
    'store snapshot restore backup.db',
    'fault list',
    'get pods',
    'config set-context other',
  ])('that is too new is refused by "wherry %s", which changes nothing', async (command) => {
    store(FORMAT_VERSION_MAX + 1);
    const before = readFileSync(file(), 'utf8');
    await expect(program().parseAsync(command.split(' '), { from: 'user' })).rejects.toThrow(UnknownFormat);
    expect(readdirSync(layout().folder)).toEqual([name]);
    expect(readFileSync(file(), 'utf8')).toBe(before);
  });

  it('that is too new does not stop commands that need no cluster', async () => {
    store(FORMAT_VERSION_MAX + 1);
    await expect(program().parseAsync(['token', 'generate'], { from: 'user' })).resolves.toBeDefined();
  });
});
