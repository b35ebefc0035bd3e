import { applyDefaults } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { findCurrentRevision } from './revisions.ts';

it('writes a template as upstream does, to the byte', () => {
  const { revision } = findCurrentRevision({
    owner: { apiVersion: 'apps/v1', kind: 'DaemonSet', name: 'd', namespace: 'default', uid: 'u', deleting: false },
    template: {
      spec: { restartPolicy: 'Always', containers: [{ name: 'app', image: 'i:1' }], dnsPolicy: 'ClusterFirst' },
      metadata: { labels: { b: '1', a: '2' } },
    },
    hashLabel: 'controller-revision-hash',
    annotations: undefined,
    collisionCount: undefined,
    existing: [],
  });
  expect(JSON.stringify(revision.data)).toBe(
    '{"spec":{"template":{"$patch":"replace","metadata":{"labels":{"a":"2","b":"1"}},' +
      '"spec":{"containers":[{"image":"i:1","name":"app"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always"}}}}',
  );
});

describe('a template and a revision', () => {
  const template = (container, more = {}) => ({
    metadata: { labels: { app: 'a' }, ...more },
    spec: { containers: [{ name: 'c', image: 'i:1', ...container }] },
  });
  const cpu = (amount) => template({ resources: { limits: { cpu: amount } } });
  const defaulted = (plain) => applyDefaults('apps', 'v1', 'StatefulSet', { spec: { template: plain } }).spec.template;
  const stepFor = (wanted, stored, ignoresDefaults) =>
    findCurrentRevision({
      owner: { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 's', namespace: 'n', uid: 'u', deleting: false },
      template: wanted,
      hashLabel: 'controller-revision-hash',
      existing: stored.map((each, index) => ({
        revision: index + 1,
        data: { spec: { template: { $patch: 'replace', ...each } } },
      })),
      ignoresDefaults,
    }).step.kind;

  it.each([
    ['with a quantity that release 0.5.0 has rewritten', cpu('1125m'), [cpu('1.125')], 'none'],
    ['with a quantity that is applied again after that release', cpu('1.125'), [cpu('1125m')], 'none'],
    ['with a revision of each spelling', cpu('1.125'), [cpu('1.125'), cpu('1125m')], 'none'],
    ['with another notation, which upstream rolls out', cpu('1Ki'), [cpu('1024')], 'create'],
    [
      'with an annotation that only looks like a quantity',
      template({}, { annotations: { divisor: '1.125' } }),
      [template({}, { annotations: { divisor: '1125m' } })],
      'create',
    ],
    ['that lacks only defaults', defaulted(template({})), [template({})], 'none'],
    ['that lacks only defaults, and is not the latest', defaulted(template({})), [template({}), cpu('1')], 'create'],
    ['that lacks defaults and has another image', defaulted(template({})), [template({ image: 'i:0' })], 'create'],
    ['whose data are no template', defaulted(template({})), [{ spec: { containers: 7 } }], 'create'],
  ])('%s', (_, wanted, stored, step) => {
    expect(stepFor(wanted, stored, true)).toBe(step);
  });

  it("differ in defaults for a DaemonSet, whose pods stay by their template's generation", () => {
    expect(stepFor(defaulted(template({})), [template({})], false)).toBe('create');
  });
});
