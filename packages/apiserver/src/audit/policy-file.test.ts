// The outcomes of mistaken files are compared with the official server's in tests/oracles/files.
import { expect, it, vi } from 'vitest';
import { parseAuditPolicy } from './policy-file.ts';

const HEAD = 'apiVersion: audit.k8s.io/v1\nkind: Policy\n';

it('leaves out an unknown key, and warns of it', () => {
  const warn = vi.fn();
  const { rules } = parseAuditPolicy(`${HEAD}rules: [{ level: None, user: [probe] }]`, warn);
  expect(rules).toEqual([{ level: 'None' }]);
  expect(warn.mock.calls).toEqual([['unknown field "rules[0].user"']]);
});

it('reports all errors', () => {
  const text = `${HEAD}omitStages: [Never]\nrules: [{ level: All, namespaces: [a], nonResourceURLs: [/a] }]`;
  expect(() => parseAuditPolicy(text, vi.fn())).toThrow(
    /omitStages\[0\]: Invalid value: "Never".*rules\[0\].level: Unsupported value: "All".*rules cannot apply to both/,
  );
});
