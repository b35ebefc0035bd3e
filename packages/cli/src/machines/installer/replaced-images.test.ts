import { expect, test } from 'vitest';
import { kubeadmImages } from './archived-images.ts';
import { findReplaced, judgeImages } from './replaced-images.ts';

const ETCD = 'registry.k8s.io/etcd:3.6.5-0';
const DNS = 'registry.k8s.io/coredns/coredns:v1.12.1';
const entry = (reference: string, id: string) => ({ Config: `${id}.json`, RepoTags: [reference], Layers: [] });
const images = kubeadmImages(JSON.stringify([entry(ETCD, 'e1'), entry(DNS, 'd1'), entry('wherry/echo:1', 'a1')]));
const manifest = (id: string) => JSON.stringify({ config: { digest: `sha256:${id}` } });
const quote = (command: string) => `"wherry ${command}"`;

test.each([
  ['the same', `${ETCD} ${manifest('e1')}\n${DNS} ${manifest('d1')}\n`, []],
  ['another configuration', `${ETCD} ${manifest('e2')}\n${DNS} ${manifest('d1')}\n`, [ETCD]],
  ['the index of a registry', `${DNS} {"manifests":[{"digest":"sha256:ff"}]}\n`, [DNS]],
  ['a sample, which is for the user to replace', `wherry/echo:1 ${manifest('a2')}\n`, []],
  ['no image', '', []],
])('containerd has %s', (_, manifests, expected) => {
  expect(findReplaced(images, manifests)).toEqual(expected);
});

test('a replaced store fails, and its machine is cured first', () => {
  const replaced = [
    { machine: 'node-1', reference: DNS },
    { machine: 'control-plane-1', reference: DNS },
    { machine: 'control-plane-1', reference: ETCD },
  ];
  const { verdict, cure } = judgeImages(replaced, quote);
  expect(verdict).toBe('fail');
  expect(cure).toContain(`"wherry node shell control-plane-1", run "ctr -n k8s.io images rm ${ETCD} ${DNS} && `);
});

test('any other replaced image is a warning', () => {
  expect(judgeImages([{ machine: 'node-1', reference: DNS }], quote).verdict).toBe('warn');
  expect(judgeImages([], quote).verdict).toBe('ok');
});
