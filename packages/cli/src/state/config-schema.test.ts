import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type ClusterLayout, clusterLayout } from '@wherry/clusters/home';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { defaultPorts } from './config.ts';
import { readCheckedConfig } from './config-schema.ts';

describe('readCheckedConfig', () => {
  let home: string;
  let layout: ClusterLayout;
  const store = (config: unknown) => writeFileSync(layout.config, JSON.stringify(config));
  const counts = { stores: 1, apiservers: 1, schedulers: 1, controllerManagers: 1 };
  const good = { name: 'x', ...counts, nodes: 3, runtime: 'docker', profile: 'fast', ports: defaultPorts };

  beforeEach(() => {
    home = mkdtempSync(join(tmpdir(), 'wherry-config-'));
    layout = clusterLayout(home, 'x');
    mkdirSync(layout.folder, { recursive: true });
  });
  afterEach(() => rmSync(home, { recursive: true }));

  it('reads the configuration that a cluster was created with', () => {
    store({ ...good, subnet: { cidr: '172.30.0.0/24', gateway: '172.30.0.1' } });
    expect(readCheckedConfig(layout)?.subnet?.gateway).toBe('172.30.0.1');
  });

  it('reads hollow nodes, and refuses too many', () => {
    const ports = { ...defaultPorts, hollowProcess: 20_000 };
    store({ ...good, ports, hollowNodes: 10_000, clusterCidr: '10.192.0.0/10' });
    expect(readCheckedConfig(layout)).toMatchObject({ hollowNodes: 10_000, ports: { hollowProcess: 20_000 } });
    store({ ...good, ports, hollowNodes: 10_001 });
    expect(() => readCheckedConfig(layout)).toThrow(/hollowNodes must be <= 10000/);
  });

  it('returns undefined for a cluster that does not exist', () => expect(readCheckedConfig(layout)).toBeUndefined());

  it('lists every error in a damaged file', () => {
    store({ ...good, nodes: -1, stores: 2, runtime: 'podman', ports: { ...defaultPorts, dns: 'x' } });
    expect(() => readCheckedConfig(layout)).toThrow(
      /cluster\/stores must be .*allowed values; cluster\/nodes must be >= 0; cluster\/runtime must be .*allowed values; cluster\/ports\/dns must be integer\. Repair it/,
    );
  });

  it('takes a file that is not JSON for a lost one, which `up` writes anew', () => {
    writeFileSync(layout.config, '{"name":');
    expect(readCheckedConfig(layout)).toBeUndefined();
  });
});
