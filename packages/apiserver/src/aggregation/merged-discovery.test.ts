import { expect, it } from 'vitest';
import { buildDiscovery } from '../discovery/discovery.ts';
import type { ExtensionServer } from './extension-servers.ts';
import { MergedDiscovery } from './merged-discovery.ts';

it('prefers the newest stable version among APIServices of equal priority', () => {
  const merged = new MergedDiscovery();
  const group = 'tides.example';
  const servers = ['v1', 'v3', 'v4beta1'].map(
    (version) =>
      ({ name: `${version}.${group}`, group, version, groupPriority: 50, versionPriority: 5 }) as ExtensionServer,
  );
  merged.setRemote(servers.map((server) => ({ server, resources: [], isStale: false, openApiUrl: undefined })));
  const local = buildDiscovery([], {
    serverAddress: '',
    serviceAddress: { clientCIDR: '', serverAddress: '' },
    storedAs: () => undefined,
    isCustomGroup: () => false,
  });
  const { versions } = JSON.parse(String(merged.with(local).group.get(group)?.bytes));
  expect(versions).toMatchObject([{ version: 'v3' }, { version: 'v1' }, { version: 'v4beta1' }]);
});
