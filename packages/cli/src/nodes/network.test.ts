import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import { checkNetworkOpens, ensureNetwork } from './network.ts';

const MODE = 'com.docker.network.bridge.gateway_mode_ipv4';
const layout = { name: 'a', folder: tmpdir() };
const subnet = { cidr: '172.30.0.0/24', gateway: '172.30.0.1' };
const config = { name: 'a', nodes: 1, runtime: 'docker', subnet };
const existing = (Options = {}) => ({ Id: 'old', Name: 'wherry-a', Labels: { 'io.wherry.home': tmpdir() }, Options });
const anchor = { Names: ['/wherry-a-node-1'], Labels: { 'io.wherry.cluster': 'a' } };

/** An engine with at most one network. */
function engine(Version: string, first?: object, running: readonly object[] = []) {
  const state = { network: first };
  const docker = {
    version: async () => ({ Version }),
    listContainers: async () => running,
    getNetwork: (name: string) => ({
      async inspect() {
        if (name === 'bridge' || state.network === undefined) {
          throw Object.assign(new Error('no such network'), { statusCode: 404 });
        }
        return state.network;
      },
      async remove() {
        state.network = undefined;
      },
    }),
    async createNetwork(options: object) {
      expect(state.network).toBeUndefined();
      state.network = { Id: 'new', ...options };
    },
  };
  return { state, docker };
}

test.each([
  ['28.0.0', undefined, false, 'new', 'nat-unprotected'],
  ['27.5.1', undefined, true, 'new', undefined],
  ['29.4.0', existing(), true, 'new', 'nat-unprotected'],
  ['29.4.0', existing(), false, 'old', undefined],
  ['29.4.0', existing({ [MODE]: 'nat-unprotected' }), true, 'old', 'nat-unprotected'],
  ['27.5.1', existing(), true, 'old', undefined],
])(
  'on Docker %s with %j, a cluster that is public: %s gets the %s network with the mode %s',
  async (version, before, isPublic, id, mode) => {
    const { state, docker } = engine(version, before);
    const wasMissing = await ensureNetwork({ platform: 'darwin' }, docker, layout, config, isPublic);
    // A failed start removes the containers of a network that was missing.
    expect([state.network.Id, state.network.Options[MODE], wasMissing]).toEqual([id, mode, before === undefined]);
  },
);

test.each([
  [[anchor], 'Run "wherry down --name a" and then "wherry up --bind-address 0.0.0.0 --name a"'],
  [[anchor, { Names: ['/mine'], Labels: {} }], 'Disconnect mine from "wherry-a", and run "wherry down --name a"'],
])('a network without the mode is not opened while %j run on it', async (running, advice) => {
  await expect(checkNetworkOpens(engine('28.0.0', existing(), running).docker, layout, '0.0.0.0')).rejects.toThrow(
    advice,
  );
});

test.each([
  ['28.0.0', existing(), []],
  ['28.0.0', existing({ [MODE]: 'nat-unprotected' }), [anchor]],
  ['27.5.1', existing(), [anchor]],
])('on Docker %s, %j can be opened with %j', async (version, network, running) => {
  await expect(checkNetworkOpens(engine(version, network, running).docker, layout, '0.0.0.0')).resolves.toBeUndefined();
});
