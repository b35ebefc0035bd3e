// The API server's own start, with a stored policy and a gate that no flag sets.
import { describe, expect, it } from 'vitest';
import { SimulatedCluster } from '../cluster/cluster.ts';
import { runCommand } from '../commands/run-command.ts';

const PREFIX = '/apis/admissionregistration.k8s.io/v1beta1/mutatingadmission';
const resourceRules = [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] }];
const mutations = [{ patchType: 'ApplyConfiguration', applyConfiguration: { expression: 'Object{}' } }];

describe.each(['upstream', 'mitigated'])('an API server that is %s', (failures) => {
  async function withPolicy(...flags) {
    const args = { apiserver: ['--runtime-config=api/beta=true', ...flags] };
    const cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, failures, args });
    await cluster.run(cluster.up());
    const send = (method, path, object = {}) => {
      const headers = { 'content-type': 'application/json' };
      return cluster.run(cluster.client.raw({ method, path: PREFIX + path, headers, body: JSON.stringify(object) }));
    };
    const metadata = { name: 'guard' };
    const spec = { matchConstraints: { resourceRules }, reinvocationPolicy: 'Never', mutations };
    await send('POST', 'policies', { metadata, spec });
    await send('POST', 'policybindings', { metadata, spec: { policyName: 'guard' } });
    const server = cluster.process('apiserver');
    const hasEnded = async () => {
      const { host } = server;
      await cluster.advance(30_000);
      return server.host !== host;
    };
    return { cluster, server, send, hasEnded };
  }

  it.each([
    [[], true],
    [['--disable-admission-plugins=MutatingAdmissionPolicy'], false],
  ])('with %j refuses to start: %s', async (flags, refuses) => {
    const { server, hasEnded } = await withPolicy(...flags);
    server.kill();
    server.start();
    expect(await hasEnded()).toBe(refuses);
  });

  it('starts if the binding was deleted a moment ago', async () => {
    const { server, send, hasEnded } = await withPolicy();
    await send('DELETE', 'policybindings/guard');
    server.kill();
    server.start();
    expect(await hasEnded()).toBe(false);
  });

  it('exits when a restore under it brings the policy', async () => {
    const { cluster, server, send, hasEnded } = await withPolicy();
    const wherry = (line) => cluster.run(runCommand(cluster, line.split(' '), new AbortController().signal));
    await wherry('store snapshot save a.db');
    await send('DELETE', 'policybindings/guard');
    const { host } = server;
    await wherry('daemon kill store-1');
    expect((await wherry('store snapshot restore a.db')).output).toContain('continues at revision');
    await wherry('daemon start store-1');
    expect(server.host).toBe(host);
    expect(await hasEnded()).toBe(true);
  });
});
