import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { chooseCluster } from './chosen-cluster.ts';

const root = mkdtempSync(join(tmpdir(), 'wherry-chosen-cluster-'));
afterAll(() => rmSync(root, { recursive: true }));

function write(path, text) {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

const servers = {
  'wherry-default': { server: 'https://127.0.0.1:6443', 'certificate-authority-data': 'QQ==' },
  'wherry-b': { server: 'https://127.0.0.1:7443', 'certificate-authority-data': 'Qg==' },
  // A tunnel on the port of a cluster that is down.
  work: { server: 'https://127.0.0.1:6443', 'certificate-authority-data': 'Vw==' },
  student: { server: 'https://localhost:6443', 'certificate-authority': 'ca.crt' },
};

/** The first is the current one. */
function kubeconfig(...names) {
  const clusters = names.map((name) => ({ name, cluster: servers[name] }));
  const contexts = names.map((name) => ({ name, context: { cluster: name } }));
  return JSON.stringify({ 'current-context': names[0], clusters, contexts });
}

write('home/default/kubeconfig', kubeconfig('wherry-default'));
write('home/b/kubeconfig', kubeconfig('wherry-b'));
write('switched/default/kubeconfig', kubeconfig('work', 'wherry-default'));
write('lost/default/cluster.json', '{}');
write('work', kubeconfig('work'));
write('.kube/config', kubeconfig('work'));
write('copy-of-b', kubeconfig('wherry-b'));
write('student', kubeconfig('student'));
write('ca.crt', 'A');
write('damaged', 'users: 3');
symlinkSync('b', join(root, 'home/link'));

/** @returns the name for a command that takes one, and otherwise the kubeconfigs */
function chosen(use, { home = 'home', named, listed, ...flags }) {
  const paths = listed?.split(':').map((path) => join(root, path));
  const environment = { HOME: root, WHERRY_CLUSTER: named, KUBECONFIG: paths?.join(':') };
  const context = { home: join(root, home), environment, checkClusterFormat() {} };
  const { name, kubeconfigs } = chooseCluster(context, flags, use);
  return use === 'daemons' || use === 'life' ? name : kubeconfigs.join(':').replaceAll(`${root}/`, '');
}

const uses = ['api', 'files', 'daemons', 'life'];

test.each([
  [{}, 'default', 'home/default/kubeconfig'],
  [{ named: '' }, 'default', 'home/default/kubeconfig'],
  [{ named: 'b' }, 'b', 'home/b/kubeconfig'],
  [{ named: 'b', listed: 'home/b/kubeconfig' }, 'b', 'home/b/kubeconfig'],
  [{ named: 'link', listed: 'home/b/kubeconfig' }, 'link', 'home/b/kubeconfig'],
  [{ named: 'b', listed: 'copy-of-b:work' }, 'b', 'copy-of-b:work'],
  [{ listed: 'student' }, 'default', 'student'],
  [{ home: 'empty', listed: 'work' }, 'default', 'work'],
])('all commands agree on %j', (shell, name, paths) => {
  expect(uses.map((use) => chosen(use, shell))).toEqual([paths, paths, name, name]);
});

test.each([
  { listed: 'work' },
  { listed: '.kube/config' },
  { listed: 'damaged' },
  { listed: 'work', home: 'lost' },
  { listed: 'work', named: 'default' },
  { listed: 'work', named: 'b', home: 'empty' },
  { listed: 'home/default/kubeconfig', named: 'b' },
])('all commands refuse %j, and show how to say which', (shell) => {
  for (const use of uses) {
    expect(() => chosen(use, shell)).toThrow(/^Two clusters could be meant.*"unset KUBECONFIG", or give --/s);
  }
});

test('KUBECONFIG alone chooses a local cluster, but none to make or remove', () => {
  expect(chosen('api', { listed: 'copy-of-b' })).toBe('copy-of-b');
  expect(chosen('daemons', { listed: 'copy-of-b' })).toBe('b');
  expect(() => chosen('life', { listed: 'copy-of-b' })).toThrow('For the other: give --name b');
  expect(() => chosen('life', { listed: 'home/removed/kubeconfig' })).toThrow('For the other: give --name removed');
});

test('a cluster may be made while both variables name it', () => {
  expect(chosen('life', { named: 'new', listed: 'home/new/kubeconfig' })).toBe('new');
});

test.each(['api', 'files'])('%s: only a flag chooses ~/.kube/config', (use) => {
  expect(() => chosen(use, { home: 'empty' })).toThrow(/^No cluster is configured.*--kubeconfig ~\/.kube\/config/);
  expect(() => chosen(use, { home: 'empty', listed: '.kube/config:work' })).toThrow('only when a flag names it');
  expect(chosen(use, { home: 'empty', kubeconfig: '.kube/config' })).toBe('.kube/config');
});

test('a flag says which cluster is meant, unless it is a value for "config"', () => {
  expect(chosen('api', { named: 'b', listed: 'work', kubeconfig: 'student' })).toBe('student');
  expect(chosen('api', { listed: '.kube/config', context: 'work' })).toBe('.kube/config');
  expect(chosen('api', { home: 'empty', server: 'https://a' })).toBe('empty/default/kubeconfig');
  expect(() => chosen('files', { listed: 'work', cluster: 'work' })).toThrow('Two clusters');
});

test('a current context of another cluster is refused, and "config" can change it', () => {
  const listed = 'work:home/default/kubeconfig';
  expect(() => chosen('api', { listed })).toThrow('Two clusters');
  expect(chosen('files', { listed })).toBe(listed);
  expect(() => chosen('api', { home: 'switched' })).toThrow('does not lead to the cluster "default"');
  expect(chosen('files', { home: 'switched' })).toBe('switched/default/kubeconfig');
  expect(chosen('api', { home: 'switched', context: 'work' })).toBe('switched/default/kubeconfig');
});

test('a named cluster that does not exist is not replaced by another', () => {
  expect(() => chosen('api', { named: 'gone' })).toThrow('WHERRY_CLUSTER names the cluster "gone"');
  expect(() => chosen('api', { named: 'defualt' })).toThrow('does not exist; did you mean "default"?');
});
