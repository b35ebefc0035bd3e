import { expect, test } from 'vitest';
import { mergeKubeconfig } from './merge-kubeconfig.ts';

const generated =
  'kind: Config\nclusters: [{ name: wherry-a }]\ncontexts: [{ name: wherry-a }]\ncurrent-context: wherry-a\n';

test.each(['apiVersion: v1\nkind: ConfigMap\n', 'kind: Config\n---\nkind: Pod\n', 'services: {}\n'])(
  'nothing is merged into %j',
  (text) => {
    expect(mergeKubeconfig(text, generated)).toBeUndefined();
  },
);

test('a kubeconfig need not name its kind', () => {
  expect(mergeKubeconfig('contexts: [{ name: mine }]\n', generated)).toMatch(/name: mine.*name: wherry-a/s);
});
