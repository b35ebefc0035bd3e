import { expect, test } from 'vitest';
import { providersOf, readEncryptionConfiguration } from './configuration.ts';

const read = (resources, warnings = []) =>
  readEncryptionConfiguration(
    JSON.stringify({ apiVersion: 'apiserver.config.k8s.io/v1', kind: 'EncryptionConfiguration', resources }),
    (problem) => warnings.push(problem),
  );
const identity = [{ identity: {} }];
const keys = [{ name: 'a', secret: btoa('x'.repeat(32)) }];

// The messages are those of kube-apiserver 1.34.3, except the last three.
test.each([
  [[], 'resources: Required value: at least one resources is required'],
  [[{ resource: ['secrets'] }], 'strict decoding error: unknown field "resources[0].resource"'],
  [
    [
      { resources: ['*.'], providers: identity },
      { resources: ['secrets'], providers: identity },
    ],
    'resource "secrets" is masked by earlier rule "*."',
  ],
  [[{ resources: ['*', '*.'], providers: identity }], 'the same resource cannot be specified multiple times'],
  [[{ resources: ['*.', 'pods'], providers: identity }], 'Invalid value: ["*.","pods"]: using overlapping resources'],
  [
    [{ resources: ['Secrets'], providers: identity }],
    'resources[0].resources[0]: Invalid value: "Secrets": resource name',
  ],
  [[{ resources: ['a.*'], providers: identity }], 'encrypting the same resource across groups is not supported'],
  [[{ resources: ['events.events.k8s.io'], providers: identity }], `Use 'events' instead in the config file`],
  [[{ resources: ['pods'], providers: [{ secretbox: {} }] }], 'secretbox.keys: Required value: at least one keys is'],
  [
    [{ resources: ['pods'], providers: [{ aesgcm: { keys: [{ secret: 'YQ==' }, { name: 'a', secret: '!' }] } }] }],
    '[resources[0].providers[0].aesgcm.keys[0].name: Required value: name is a mandatory field for a key, resources[0].providers[0].aesgcm.keys[0].secret: Invalid value: "REDACTED": secret is not of the expected length, got 1, expected one of [16 24 32], resources[0].providers[0].aesgcm.keys[1].secret: Invalid value: "REDACTED": secrets must be base64 encoded]',
  ],
  [[{ resources: ['pods'], providers: [{ aescbc: { keys }, identity: {} }] }], '["aescbc","identity"]: more than one'],
  [[{ resources: ['pods'], providers: [{ kms: { name: 'a' } }] }], 'Wherry has no KMS provider'],
  [[{ resources: 'pods', providers: identity }], 'resources[0].resources must be a list'],
])('%j is refused', (resources, message) => {
  expect(() => read(resources)).toThrow(message);
});

test.each([
  ['', 'events', 'identity'],
  ['', 'pods', 'aescbc'],
  ['apps', 'deployments', 'secretbox'],
  ['', '', undefined],
])('the most specific rule applies to "%s" %s', (group, resource, kind) => {
  const rules = read([
    { resources: ['events'], providers: identity },
    { resources: ['*.'], providers: [{ aescbc: { keys } }] },
    { resources: ['*.*'], providers: [{ secretbox: { keys } }] },
  ]);
  expect(providersOf(rules, { group, resource })?.[0]?.kind).toBe(kind);
});

test('warns of a name that no resource can have', () => {
  const warnings = [];
  const names = ['secret', 'secrets.v1', 'deployments', 'configmaps', '*.apps', 'widgets.example.test'];
  read([{ resources: names, providers: identity }], warnings);
  expect(warnings).toEqual(
    names.slice(0, 3).map((name) => `resource "${name}" does not exist, so nothing is encrypted for it`),
  );
});
