// A CSI driver and its attacher, with one disk and one faulty call. It mounts nothing, and notes each call that comes
// when it must not.
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { type Server, status } from '@grpc/grpc-js';
import { type Node, resources, type VolumeAttachment } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { serve } from './serve.ts';

/** A mount that `aborts` or `hangs` has taken effect, and an unmount has not. */
export type Failure = 'fails' | 'aborts' | 'hangs';

export class FaultyDriver {
  readonly name: string;
  /** The calls about the disk, in the order of their first arrival. */
  readonly calls = new Set<string>();
  readonly violations = new Set<string>();
  readonly targets = new Set<string>();
  isAttached = false;
  isStaged = false;
  hasHit = false;
  readonly #client: ApiClient;
  #fault: { readonly call: string; readonly failure: Failure } | undefined;
  readonly #healed = Promise.withResolvers<void>();

  constructor(client: ApiClient, name: string, call: string, failure: Failure) {
    this.#client = client;
    this.name = name;
    this.#fault = { call, failure };
  }

  heal(): void {
    this.#fault = undefined;
    this.#healed.resolve();
  }

  statusOn({ status: { volumesInUse = [], volumesAttached = [] } = {} }: Node): {
    isInUse: boolean;
    isListed: boolean;
  } {
    const own = `kubernetes.io/csi/${this.name}^disk`;
    return { isInUse: volumesInUse.includes(own), isListed: volumesAttached.some(({ name }) => name === own) };
  }

  listen(rootDirectory: string, nodeName: string): Promise<Server> {
    const endpoint = join(rootDirectory, 'plugins_registry', `${this.name.split('.')[0]}.sock`);
    // The official kubelet sees its root directory under another name.
    const onHost = (path: string) => join(rootDirectory, path.slice(path.indexOf('/pods/')));
    const mount = async (call: string, effect: () => void) => {
      const failure = this.#arrive(call);
      this.#require(this.isAttached, `${call} while detached`);
      if (failure !== 'fails') {
        effect();
      }
      const { isInUse } = this.statusOn(await this.#client.get(resources.nodes, nodeName));
      this.#require(isInUse, `${call} while not reported in use`);
      return this.#answer(failure);
    };
    const unmount = (call: string, effect: () => void) => {
      const failure = this.#arrive(call);
      if (failure === undefined) {
        effect();
      }
      return this.#answer(failure);
    };
    const capabilities = ['STAGE_UNSTAGE_VOLUME', 'EXPAND_VOLUME'].map((type) => ({ rpc: { type } }));
    return serve(endpoint, {
      'pluginregistration.Registration': {
        GetInfo: () => ({ type: 'CSIPlugin', name: this.name, supportedVersions: ['1.0.0'] }),
        NotifyRegistrationStatus: () => ({}),
      },
      'csi.v1.Node': {
        NodeGetInfo: () => this.#answer(this.#arrive('NodeGetInfo'), { nodeId: nodeName }),
        NodeGetCapabilities: () => this.#answer(this.#arrive('NodeGetCapabilities'), { capabilities }),
        NodeStageVolume: () =>
          mount('NodeStageVolume', () => {
            this.isStaged = true;
          }),
        NodePublishVolume: ({ targetPath }: { targetPath: string }) =>
          mount('NodePublishVolume', () => {
            this.#require(this.isStaged, 'published while not staged');
            mkdirSync(onHost(targetPath), { recursive: true });
            this.targets.add(targetPath);
          }),
        NodeExpandVolume: () =>
          mount('NodeExpandVolume', () => this.#require(this.isStaged, 'expanded while not staged')),
        NodeUnpublishVolume: ({ targetPath }: { targetPath: string }) =>
          unmount('NodeUnpublishVolume', () => {
            rmSync(onHost(targetPath), { recursive: true, force: true });
            this.targets.delete(targetPath);
          }),
        NodeUnstageVolume: () =>
          unmount('NodeUnstageVolume', () => {
            this.#require(this.targets.size === 0, 'unstaged while published');
            this.isStaged = false;
          }),
      },
    });
  }

  /** Takes the next step of an external-attacher. */
  async reconcile({ metadata, status: reported }: VolumeAttachment): Promise<void> {
    const patch = (body: object, options = {}) =>
      this.#client.patch(resources.volumeattachments, metadata.name, body, options);
    const report = (next: object) => patch({ status: next }, { subresource: 'status' });
    if (metadata.deletionTimestamp !== undefined) {
      const failure = this.#arrive('ControllerUnpublishVolume');
      this.#require(this.targets.size === 0, 'detached while published');
      this.#require(!this.isStaged, 'detached while staged');
      this.isAttached = false;
      if (failure === undefined) {
        await patch({ metadata: { finalizers: null } });
      }
      if (failure === 'fails' && !reported?.detachError) {
        await report({ detachError: { message: 'told to fail' } });
      }
    } else if (metadata.finalizers === undefined) {
      await patch({ metadata: { finalizers: ['wherry.test/attacher'] } });
    } else if (reported?.attached !== true) {
      const failure = this.#arrive('ControllerPublishVolume');
      this.isAttached = failure === undefined;
      if (failure === undefined) {
        await report({ attached: true, attachError: null });
      }
      if (failure === 'fails' && !reported?.attachError) {
        await report({ attachError: { message: 'told to fail' } });
      }
    }
  }

  #arrive(call: string): Failure | undefined {
    if (call.endsWith('Volume')) {
      this.calls.add(call);
    }
    if (this.#fault?.call !== call) {
      return undefined;
    }
    this.hasHit = true;
    return this.#fault.failure;
  }

  async #answer(failure: Failure | undefined, answer: object = {}): Promise<object> {
    if (failure === undefined) {
      return answer;
    }
    if (failure === 'hangs') {
      await this.#healed.promise;
    }
    throw Object.assign(new Error('told to fail'), { rpcCode: failure === 'fails' ? status.INTERNAL : status.ABORTED });
  }

  #require(holds: boolean, violation: string): void {
    if (!holds) {
      this.violations.add(violation);
    }
  }
}
