// The client for a DRA driver's DRAPlugin service.
// Upstream: pkg/kubelet/cm/dra/plugin/dra_plugin.go and k8s.io/kubelet/pkg/apis/dra/v1/api.proto.
import type { Clock } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { GrpcClient, methodsOf } from '../plugins/grpc-client.ts';
import { MessageSet } from '../plugins/message-set.ts';
import type { ClaimIdentity, DraDriver, PreparedDevice } from './claim-manager.ts';

/** Both versions have the same messages. The first is preferred. */
const SERVICES = ['v1.DRAPlugin', 'v1beta1.DRAPlugin'];
const CALL_MS_MAX = 45_000;

/** A response is a map by claim uid, which on the wire is a list of entries. */
const messages = new MessageSet({
  Claim: { namespace: [1, 'string'], uid: [2, 'string'], name: [3, 'string'] },
  Request: { claims: [1, 'Claim[]'] },
  Device: {
    requestNames: [1, 'string[]'],
    poolName: [2, 'string'],
    deviceName: [3, 'string'],
    cdiDeviceIds: [4, 'string[]'],
  },
  Prepared: { devices: [1, 'Device[]'], error: [2, 'string'] },
  PreparedEntry: { uid: [1, 'string'], result: [2, 'Prepared'] },
  NodePrepareResources: { claims: [1, 'PreparedEntry[]'] },
  Unprepared: { error: [1, 'string'] },
  UnpreparedEntry: { uid: [1, 'string'], result: [2, 'Unprepared'] },
  NodeUnprepareResources: { claims: [1, 'UnpreparedEntry[]'] },
});

interface Response {
  readonly claims: readonly {
    readonly uid: string;
    readonly result: { readonly devices?: readonly PreparedDevice[]; readonly error: string } | null;
  }[];
}

export class DraPlugin implements DraDriver, Disposable {
  readonly #client: GrpcClient;
  readonly #method: ReturnType<typeof methodsOf>;

  /** @throws if the plugin has none of the services */
  constructor(socketPath: string, services: readonly string[], clock: Clock) {
    const service = SERVICES.find((name) => services.includes(name));
    if (service === undefined) {
      const listed = (names: readonly string[]): string => `[${names.map((name) => `"${name}"`).join(' ')}]`;
      const theirs = listed(services);
      const ours = listed(SERVICES);
      throw new Error(`none of services supported by the plugin (${theirs}) are supported by the kubelet (${ours})`);
    }
    this.#method = methodsOf(`k8s.io.kubelet.pkg.apis.dra.${service}`);
    this.#client = new GrpcClient(socketPath, messages, clock);
  }

  isConnected(): boolean {
    return this.#client.isConnected();
  }

  prepare(claim: ClaimIdentity): Promise<readonly PreparedDevice[]> {
    return this.#call('NodePrepareResources', claim);
  }

  async unprepare(claim: ClaimIdentity): Promise<void> {
    await this.#call('NodeUnprepareResources', claim);
  }

  async #call(method: string, claim: ClaimIdentity): Promise<readonly PreparedDevice[]> {
    const { claims } = await this.#client
      .call<Response>(this.#method(method, 'Request', method), { claims: [claim] }, CALL_MS_MAX)
      .catch((error: unknown) => {
        throw new Error(`${method}: ${messageOf(error)}`, { cause: error });
      });
    const other = claims.find(({ uid }) => uid !== claim.uid);
    if (other !== undefined) {
      throw new Error(`${method} returned result for unknown claim UID ${other.uid}`);
    }
    if (claims.length === 0) {
      throw new Error(`${method} skipped 1 ResourceClaims`);
    }
    const result = claims[0]?.result;
    if (result?.error) {
      throw new Error(`${method} failed for ResourceClaim ${claim.name}: ${result.error}`);
    }
    return result?.devices ?? [];
  }

  [Symbol.dispose](): void {
    this.#client[Symbol.dispose]();
  }
}
