import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLogger } from '@wherry/daemon';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { runCommand } from '../host/commands.ts';
import { Cni } from './cni.ts';

let folder: string;
const write = (name, text) => writeFileSync(join(folder, name), text, { mode: 0o700 });
const calls = () => readFileSync(join(folder, 'calls'), 'utf8').trim().split('\n');
const open = () =>
  new Cni({
    configDirectory: folder,
    pluginDirectories: [folder],
    cacheDirectory: join(folder, 'cache'),
    run: runCommand,
    logger: silentLogger,
  });
const pod = { metadata: { uid: 'u', name: 'p', namespace: 'n' } };
const add = async (cni) =>
  cni.add(pod, { id: 'sandbox-1', pid: 1 }, { network: await cni.network(), ranges: [] }, (ips) => ips);

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'wherry-cni-'));
  const plugin = `#!/bin/sh
echo $CNI_COMMAND $(basename $0) $CNI_NETNS $(grep -o prevResult) >> ${folder}/calls
if [ -e $0.fails ]; then echo '{"msg":"no","details":"never"}'; exit 1; fi
echo '{"interfaces":[{"name":"cni0"},{"name":"eth0"}],"ips":[{"address":"10.0.0.1/24","interface":0},{"address":"10.0.0.2/24","interface":1}]}'`;
  for (const name of ['a', 'b']) {
    write(name, plugin);
  }
  write('5.conflist', '{"name":"n","plugins":[{"type":"a"},{"type":"b"}]}');
});
afterEach(() => rmSync(folder, { recursive: true }));

it('repeats a failed DEL, in reverse order and with the configuration of ADD, until it has succeeded once', async () => {
  expect(await add(open())).toEqual(['10.0.0.2']);
  rmSync(join(folder, '5.conflist'));
  const restarted = open();
  await restarted.start();
  write('b.fails', '');
  await expect(restarted.remove('u')).rejects.toThrow('plugin type="b" failed (delete): no; never');
  rmSync(join(folder, 'b.fails'));
  await Promise.all([restarted.remove('u'), restarted.remove('u')]);
  const deletions = ['b', 'b', 'a'].map((name) => `DEL ${name} prevResult`);
  expect(calls()).toEqual(['ADD a /proc/1/ns/net', 'ADD b /proc/1/ns/net prevResult', ...deletions]);
});

it('undoes an ADD that a missing plugin ends', async () => {
  rmSync(join(folder, 'b'));
  await expect(add(open())).rejects.toThrow(
    `plugin type="b" failed (add): failed to find plugin "b" in path [${folder}]`,
  );
  expect(calls()).toEqual(['ADD a /proc/1/ns/net', 'DEL a prevResult']);
});

it.each([
  ['1.conf', '{', 'JSON'],
  ['1.conf', '{"type":"a"}', 'no valid name'],
  ['1.conflist', '{"name":"n"}', 'no plugins in list'],
  ['1.json', '{"name":"n","type":"../a"}', "invalid 'type'"],
])('refuses %s with %s', async (name, text, why) => {
  write(name, text);
  await expect(open().network()).rejects.toThrow(new RegExp(`${name}: .*${why}`));
});
