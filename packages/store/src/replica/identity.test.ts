import { silentLogger } from '@wherry/daemon';
import { describe, expect, it } from 'vitest';
import { SimulatedDisk } from '../simulated/simulated-disk.ts';
import { bootstrapFromFlags, checkDirectory, parseInitialCluster } from './identity.ts';
import { recoverMember } from './recovery.ts';

const flags = (name: string, ports: number, token?: string) => ({
  name,
  dataDir: '/data',
  initialCluster: parseInitialCluster([1, 2, 3].map((n) => `m${n}=https://10.0.0.${n}:${ports}`).join()),
  initialClusterToken: token,
});

describe('member identity', () => {
  it('depends on its name and the token, not on its address', () => {
    const one = bootstrapFromFlags(flags('m1', 2380));
    expect(bootstrapFromFlags(flags('m1', 9999)).identity).toEqual(one.identity);
    expect(bootstrapFromFlags(flags('m1', 2380, 'other')).identity).not.toEqual(one.identity);
    expect(bootstrapFromFlags(flags('m2', 2380)).identity.clusterId).toBe(one.identity.clusterId);
  });

  it('is kept in its directory, with the names of the others', async () => {
    const disk = new SimulatedDisk({ random: () => 0 });
    const first = await recoverMember(disk, () => bootstrapFromFlags(flags('m1', 2380)), silentLogger);
    const found = () => {
      throw new Error('It was asked again');
    };
    const again = await recoverMember(disk, found, silentLogger);
    expect(again.identity).toEqual(first.identity);
    expect(again.cluster.members).toEqual(first.cluster.members);
    expect(() => checkDirectory(flags('m1', 9999), again)).not.toThrow();
    expect(() => checkDirectory(flags('m2', 2380), again)).toThrow('it belongs to member "m1" of cluster');
    expect(() => checkDirectory(flags('m1', 2380, 'other'), again)).toThrow('made with the token "etcd-cluster"');
  });
});
