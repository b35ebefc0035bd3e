// The client of one device plugin.
// Upstream: pkg/kubelet/cm/devicemanager/endpoint.go.
import type { Clock } from '@wherry/daemon';
import { GrpcClient } from '../plugins/grpc-client.ts';
import {
  type ContainerAllocation,
  type DeviceList,
  deviceMessages,
  methods,
  type RegisterRequest,
} from './messages.ts';

const CALL_MS_MAX = 30_000;

export class DevicePlugin implements Disposable {
  readonly #client: GrpcClient;
  readonly #options: RegisterRequest['options'];
  #devices: DeviceList['devices'] = [];
  #isGone = false;
  readonly #end = new AbortController();

  constructor(socketPath: string, options: RegisterRequest['options'], clock: Clock) {
    this.#client = new GrpcClient(socketPath, deviceMessages, clock);
    this.#options = options;
  }

  get count(): number {
    return this.#devices.length;
  }

  /** A disconnected plugin's devices count as unhealthy. */
  get healthy(): readonly string[] {
    return this.#isGone ? [] : this.#devices.filter(({ health }) => health === 'Healthy').map(({ id }) => id);
  }

  /** Runs ListAndWatch. Resolves with the reason when the plugin disconnects. */
  async follow(onChange: () => void): Promise<string> {
    const keep = ({ devices }: DeviceList) => {
      this.#devices = devices;
      onChange();
    };
    const reason = await this.#client.follow(methods.list, {}, keep, this.#end.signal);
    this.#isGone = true;
    return reason;
  }

  /** Drops the devices of a plugin that did not come back in time. */
  forget(): void {
    this.#devices = [];
  }

  /** The plugin's preferred devices; empty if it does not implement GetPreferredAllocation. */
  async preferred(
    available: readonly string[],
    mustInclude: readonly string[],
    size: number,
  ): Promise<readonly string[]> {
    if (this.#options?.getPreferredAllocationAvailable !== true) {
      return [];
    }
    type Answer = { readonly containers: readonly { readonly ids: readonly string[] }[] };
    const request = { containers: [{ available, mustInclude, size }] };
    const answer = await this.#client.call<Answer>(methods.prefer, request, CALL_MS_MAX);
    return answer.containers[0]?.ids ?? [];
  }

  /** @returns the plugin's response, also encoded as the checkpoint has it */
  async allocate(ids: readonly string[]): Promise<{ allocation: ContainerAllocation; encoded: string }> {
    type Answer = { readonly containers: readonly ContainerAllocation[] };
    const answer = await this.#client.call<Answer>(methods.allocate, { containers: [{ ids }] }, CALL_MS_MAX);
    const [allocation] = answer.containers;
    if (allocation === undefined) {
      throw new Error('the device plugin allocated nothing');
    }
    if (this.#options?.preStartRequired === true) {
      await this.#client.call(methods.preStart, { ids }, CALL_MS_MAX);
    }
    return { allocation, encoded: deviceMessages.encode('ContainerAllocation', allocation).toString('base64') };
  }

  [Symbol.dispose](): void {
    this.#end.abort();
    this.#client[Symbol.dispose]();
  }
}
