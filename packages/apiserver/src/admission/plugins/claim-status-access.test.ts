import { expect, it } from 'vitest';
import { claimStatusAccess } from './claim-status-access.ts';

const device = { driver: 'gpu.example.com', pool: 'p', device: 'd' };
const onNode = { nodeSelectorTerms: [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: ['n1'] }] }] };
const allocation = { devices: { results: [{ request: 'r', ...device }] }, nodeSelector: onNode };
const driverOn = (node: string) => ({
  name: 'system:serviceaccount:gpu:driver',
  groups: [],
  extra: { 'authentication.kubernetes.io/node-name': [node] },
});

async function isAllowed(user: object, permission: string, old: object, next: object): Promise<boolean> {
  const authorize = ({ verb, subresource }) => ({
    kind: `${verb} ${subresource}` === permission ? 'allow' : 'noOpinion',
    reason: '',
  });
  const storedKind = { group: 'resource.k8s.io', kind: 'ResourceClaim' };
  const write = {
    user,
    storedKind,
    namespace: 'gpu',
    name: 'c',
    subresource: 'status',
    object: { status: next },
    old: { status: old },
  };
  try {
    await claimStatusAccess({ authorize }).validate(write);
    return true;
  } catch (error) {
    expect(error.message).toContain('requires resource="resourceclaims/');
    return false;
  }
}

it.each([
  ['update binding', true],
  ['arbitrary-node:update driver', false],
])('a user who may %s may allocate a claim: %s', async (permission, expected) => {
  expect(await isAllowed(driverOn('n1'), permission, {}, { allocation })).toBe(expected);
});

it.each([
  ['n1', 'associated-node:update driver', true],
  ['n2', 'associated-node:update driver', false],
  ['n2', 'arbitrary-node:update driver', true],
  ['n1', 'update binding', false],
])('a driver on %s that may %s may report a device of n1: %s', async (node, permission, expected) => {
  expect(await isAllowed(driverOn(node), permission, { allocation }, { allocation, devices: [device] })).toBe(expected);
});
