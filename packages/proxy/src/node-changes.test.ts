import { expect, it } from 'vitest';
import { exitReasons } from './node-changes.ts';

const withAddresses = (...internal: string[]) => ({
  kind: 'updated',
  object: { status: { addresses: internal.map((address) => ({ type: 'InternalIP', address })) } },
});

it('exits when the first address of a family changes, and when the node is deleted', () => {
  const reasonAfter = exitReasons();
  const changes = [[], ['10.0.0.1'], ['10.0.0.1', '10.0.0.9'], ['10.0.0.2']].map((ips) => withAddresses(...ips));
  expect([...changes, { ...changes[1], kind: 'deleted' }].map(reasonAfter)).toEqual([
    undefined,
    undefined,
    undefined,
    'NodeIPs changed for the node',
    'Node is being deleted',
  ]);
});
