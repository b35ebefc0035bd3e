import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clusterLayout, writeLocation } from '@wherry/clusters/home';
import { systemClock } from '@wherry/daemon';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { writeMachinesRecord } from '../machines/record.ts';
import { applyFlags } from '../machines/settings.ts';
import { createProgram } from '../program.ts';

let home: string;

function wherry(line: string) {
  const terminal = { out() {}, err() {}, status() {} };
  const environment = { DOCKER_HOST: `unix://${home}/no-engine.sock` };
  const context = {
    home,
    words: line.split(' '),
    terminal,
    environment,
    clock: systemClock,
    pid: process.pid,
    signal: new AbortController().signal,
  };
  return createProgram(context).parseAsync(context.words, { from: 'user' });
}

beforeEach(async () => {
  home = mkdtempSync(join(tmpdir(), 'wherry-machines-'));
  const layout = clusterLayout(home, 'm');
  const subnet = { cidr: '192.0.2.0/24', gateway: '192.0.2.1' };
  const engine = { host: `unix://${home}/no-engine.sock` };
  await writeMachinesRecord(layout, { ...applyFlags({}, undefined), engine, prefix: 'p', image: 'i', subnet, port: 1 });
  await writeLocation(layout.folder);
});

afterEach(() => rmSync(home, { recursive: true }));

test.each([
  ['store member list --name m', /"etcdctl .* member list"/],
  ['store snapshot restore f --name m', /"etcdutl snapshot restore/],
  ['pki renew --name m', /"kubeadm certs renew all"/],
  ['secrets-encrypt status --name m', /--encryption-provider-config/],
  ['reset --force --name m', /"kubeadm reset"/],
  ['up --control-planes 3 --name other', /need --kubeadm/],
  ['node shell node-1 --name other', /no cluster "other" whose nodes are machines/],
  ['status --name m', /no-engine.sock, which has the machines, does not answer/],
])('%s says what to do instead', async (line, message) => {
  await expect(wherry(line)).rejects.toThrow(message);
});

test('the record stays while the engine cannot remove the machines', async () => {
  await expect(wherry('down --delete --name m')).rejects.toThrow('does not answer');
  expect(existsSync(join(home, 'm/machines.json'))).toBe(true);
});

test('a copy of the folder neither starts nor stops the machines, and is deleted alone', async () => {
  cpSync(join(home, 'm'), join(home, 'copy'), { recursive: true });
  for (const command of ['up', 'down', 'node kill node-1']) {
    await expect(wherry(`${command} --name copy`)).rejects.toThrow('is a copy of');
  }
  await wherry('down --delete --name copy');
  expect([existsSync(join(home, 'copy')), existsSync(join(home, 'm'))]).toEqual([false, true]);
});

test.each([
  ['cluster.json', 'Cannot move cluster "used" onto machines'],
  ['thesis.tex', 'has other files'],
])('a folder with %s is left as it is', async (file, message) => {
  mkdirSync(join(home, 'used'));
  writeFileSync(join(home, 'used', file), '{}');
  await expect(wherry('up --kubeadm --name used')).rejects.toThrow(message);
  expect(readFileSync(join(home, 'used', file), 'utf8')).toBe('{}');
});
