// What happens to the pods of one node. Each step resolves when a user would see its effect.
import { closeSync, constants, mkdirSync, openSync, readFileSync, rmSync, writeSync } from 'node:fs';
import { resources } from '@wherry/api';
import { expect } from 'vitest';
import { eventually } from '../../../harness/eventually.ts';
import { SLOW, type TakeoverNode } from './node.ts';
import {
  allocationFor,
  GPU,
  type Kind,
  kinds,
  localFolder,
  PIPES_FOLDER,
  podOf,
  resourceClaimOf,
  resourcesOf,
  volumesOf,
} from './pods.ts';

/** Gives files a mode and a group that a kubelet would not choose, and adds a line to /etc/hosts. */
const LEAVE_TRACES = `for v in /v/disk /v/memory /v/csi /v/local /v/inline; do
  [ -d $v ] && echo kept >$v/own && chmod 600 $v/own && chgrp 7 $v/own && chmod 750 $v; done;
  echo 192.0.2.9 added >>/etc/hosts`.replaceAll('\n', ' ');

export class Life {
  readonly node: TakeoverNode;
  readonly client;
  /** The name of each pod that has existed, by its UID. */
  readonly names = new Map<string, string>();
  readonly #in: { readonly namespace: string };
  readonly #disks: string[] = [];
  #changes = 0;

  constructor(node: TakeoverNode, client) {
    this.node = node;
    this.client = client;
    this.#in = { namespace: node.namespace };
  }

  async begin(kubelet: readonly string[]): Promise<void> {
    const { client, node } = this;
    node.startKubelet(kubelet);
    for (const name of ['first', 'second']) {
      this.#disks.push(await node.addDisk(name));
    }
    await client.create(resources.namespaces, { metadata: { name: node.namespace } });
    await client.create(resources.configmaps, { metadata: { name: 'settings' }, data: { changes: '0' } }, this.#in);
    await client.create(resources.secrets, { metadata: { name: 'secret' }, stringData: { key: 'value' } }, this.#in);
    await eventually(
      'the namespace takes pods',
      () => client.get(resources.serviceaccounts, 'default', this.#in),
      SLOW,
    );
  }

  async pods() {
    return (await this.client.list(resources.pods, this.#in)).items;
  }

  async arrive(name: string, wanted: readonly Kind[] = kinds): Promise<void> {
    const { client, node } = this;
    const generation = { name, node: node.name, namespace: node.namespace, disks: this.#disks };
    mkdirSync(node.outside(localFolder(name)), { recursive: true });
    for (const { volume, claim } of volumesOf(generation)) {
      await client.create(resources.persistentvolumes, volume);
      await client.create(resources.persistentvolumeclaims, claim, this.#in);
    }
    await client.create(resources.resourceclaims, resourceClaimOf(generation), this.#in);
    await this.#hasDevices();
    for (const kind of wanted) {
      const pod = await client.create(resources.pods, podOf(kind, generation), this.#in);
      this.names.set(pod.metadata.uid, pod.metadata.name);
      if (kind !== 'devices') {
        continue;
      }
      const status = allocationFor(pod);
      await client.patch(resources.resourceclaims, name, { status }, { ...this.#in, subresource: 'status' });
    }
    for (const kind of wanted) {
      await this.until(`${name}-${kind}`, { phase: kind === 'done' ? 'Failed' : 'Running' });
      if (kind === 'files' || kind === 'storage') {
        await this.run(`${name}-${kind}`, LEAVE_TRACES);
      }
    }
    if (!wanted.includes('too-large')) {
      return;
    }
    // The API server refuses more than the node has. All of it does not fit beside the other pods.
    const { allocatable } = (await client.get(resources.nodes, this.node.name)).status;
    await this.#resize(`${name}-too-large`, resourcesOf(allocatable.cpu, '64Mi'));
    const pending = expect.objectContaining({ type: 'PodResizePending', reason: 'Deferred' });
    await this.until(`${name}-too-large`, { conditions: expect.arrayContaining([pending]) });
  }

  /** The official kubelet rejects a pod whose device plugin has not registered. */
  #hasDevices(): Promise<void> {
    const check = async () => {
      const { status } = await this.client.get(resources.nodes, this.node.name);
      expect(status.allocatable[GPU]).toBe('2');
    };
    return eventually(`${this.node.name} has its devices`, check, SLOW);
  }

  /**
   * Resolves when the new kubelet has synced a pod.
   * @param meanwhile runs while the node has no kubelet
   */
  async changeKubelet(kubelet: readonly string[], meanwhile?: () => Promise<unknown>): Promise<void> {
    const { client, node } = this;
    await node.stopKubelet();
    await meanwhile?.();
    const changes = String(++this.#changes);
    await client.patch(resources.configmaps, 'settings', { data: { changes } }, this.#in);
    node.startKubelet(kubelet);
    for (const { metadata } of await this.pods()) {
      if (!metadata.name.endsWith('-files')) {
        continue;
      }
      const check = async () => expect(await this.run(metadata.name, 'cat /v/settings/changes')).toBe(changes);
      await eventually(`${metadata.name} on ${node.name} has the new ConfigMap`, check, SLOW);
    }
  }

  /** Runs a line in the container `main`, and returns its output. */
  async run(pod: string, line: string): Promise<string> {
    const output = this.node.outside(`${PIPES_FOLDER}/${pod}.main.out`);
    rmSync(output, { force: true });
    await this.#send(pod, line);
    return eventually(`${pod} on ${this.node.name} has answered`, () => readFileSync(output, 'utf8'));
  }

  #send(pod: string, line: string): Promise<void> {
    const write = () => {
      const pipe = openSync(
        this.node.outside(`${PIPES_FOLDER}/${pod}.main`),
        constants.O_WRONLY | constants.O_NONBLOCK,
      );
      writeSync(pipe, `${line}\n`);
      closeSync(pipe);
    };
    return eventually(`${pod} on ${this.node.name} runs`, write, { ...SLOW, everyMs: 200 });
  }

  restartContainer(pod: string): Promise<void> {
    return this.#restarted(pod, () => this.#send(pod, 'printf crashed >/dev/termination-log; exit 1'));
  }

  async end(pod: string): Promise<void> {
    await this.#send(pod, 'printf ended >/tmp/result; exit 0');
    await this.until(pod, { phase: 'Succeeded' });
  }

  replaceSandbox(pod: string): Promise<void> {
    return this.#restarted(pod, () => this.killSandbox(pod));
  }

  async killSandbox(pod: string): Promise<void> {
    const { cri } = this.node;
    const filter = { labels: { 'io.kubernetes.pod.name': pod } };
    const { items } = await cri.call('ListPodSandbox', { filter });
    const { id } = items.find(({ state }) => state === 0);
    const { info } = await cri.call('PodSandboxStatus', { id, verbose: true });
    process.kill(JSON.parse(info.info).pid, 'SIGKILL');
  }

  /** Its resizePolicy has the container restarted. */
  resizeMemory(pod: string, memory: string): Promise<void> {
    return this.#restarted(pod, () => this.#resize(pod, resourcesOf('10m', memory)));
  }

  #resize(pod: string, wanted: object): Promise<unknown> {
    const patch = { spec: { containers: [{ name: 'main', resources: wanted }] } };
    return this.client.patch(resources.pods, pod, patch, { ...this.#in, subresource: 'resize', type: 'strategic' });
  }

  async #restarted(pod: string, cause: () => Promise<unknown>): Promise<void> {
    const { status } = await this.client.get(resources.pods, pod, this.#in);
    await cause();
    const restartCount = expect.toSatisfy((count) => count > status.containerStatuses[0].restartCount);
    await this.until(pod, { containerStatuses: [{ restartCount, ready: true }] });
  }

  deleteByForce(pod: string): Promise<unknown> {
    return this.client.delete(resources.pods, pod, { ...this.#in, gracePeriodSeconds: 0 });
  }

  async delete(pods: readonly string[]): Promise<void> {
    for (const pod of pods) {
      await this.client.delete(resources.pods, pod, this.#in);
    }
    const check = async () => {
      const names = (await this.pods()).map(({ metadata }) => metadata.name);
      expect(names.filter((name) => pods.includes(name))).toEqual([]);
    };
    await eventually(`pods of ${this.node.name} are deleted`, check, SLOW);
  }

  until(pod: string, status: object): Promise<void> {
    const check = async () => {
      const found = (await this.client.get(resources.pods, pod, this.#in)).status;
      expect(found, JSON.stringify(found.containerStatuses ?? found)).toMatchObject(status);
    };
    return eventually(`${pod} on ${this.node.name} has its status`, check, SLOW);
  }
}
