// Runs CNI plugins. Each pod's attachment is written to a file before ADD and removed after DEL, so that DEL gets the
// same configuration, also after a crash. Upstream: libcni/api.go of containernetworking/cni, with containerd's messages.
import { existsSync } from 'node:fs';
import { readFile, readlink, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { BoundPod } from '@wherry/api';
import { KeyedMutex, type Logger, makeFolders, readText, writeAtomically } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { CommandError, type RunCommand } from '../host/commands.ts';
import { unlessSystemError } from '../host/errors.ts';
import { namesIn } from '../host/files.ts';
import type { RuntimePod } from '../runtime/plan/runtime-state.ts';
import { identityOf, type PodIdentity } from '../runtime/runtime.ts';
import {
  CNI_INTERFACE,
  type CniNetwork,
  type CniResult,
  capabilityValues,
  parseNetwork,
  pluginInput,
  resultAddresses,
  withDataDirectory,
} from './plan/cni.ts';
import type { PodRange } from './plan/ipam.ts';

export interface CniOptions {
  readonly configDirectory: string;
  readonly pluginDirectories: readonly string[];
  readonly cacheDirectory: string;
  readonly run: RunCommand;
  readonly logger: Logger;
}

interface Attachment {
  readonly pod: PodIdentity;
  readonly id: string;
  readonly pid: number;
  /** The node's network namespace. A new one has none of the links that ADD made. */
  readonly nodeNamespace: string;
  readonly network: CniNetwork;
  readonly values: Readonly<Record<string, unknown>>;
  /** Absent until ADD has succeeded. */
  readonly result?: CniResult;
  readonly ips?: readonly string[];
}

/** The limit of dockershim, which was the last to call CNI from the kubelet. */
const PLUGIN_MS_MAX = 220_000;

export class Cni {
  readonly #options: CniOptions;
  /** The keys are the UIDs of pods. */
  readonly #attachments = new Map<string, Attachment>();
  readonly #pods = new KeyedMutex();
  #nodeNamespace = '';

  constructor(options: CniOptions) {
    this.#options = options;
  }

  /** Reads the attachments of an earlier kubelet. */
  async start(): Promise<void> {
    const { cacheDirectory, logger } = this.#options;
    this.#nodeNamespace = await readlink('/proc/self/ns/net');
    for (const name of (await namesIn(cacheDirectory)).filter((name) => name.endsWith('.json'))) {
      try {
        const attachment: Attachment = JSON.parse(readText(join(cacheDirectory, name)));
        this.#attachments.set(attachment.pod.uid, attachment);
      } catch (error) {
        logger.warn({ err: error, file: join(cacheDirectory, name) }, 'cannot read a CNI attachment');
      }
    }
  }

  /**
   * The first configuration by name, read for each pod.
   * @throws when that file is invalid
   */
  async network(): Promise<CniNetwork | undefined> {
    const { configDirectory, cacheDirectory } = this.#options;
    const [name] = (await namesIn(configDirectory))
      .filter((file) => /^[^.].*\.(conf|conflist|json)$/.test(file))
      .sort();
    if (name === undefined) {
      return undefined;
    }
    const path = join(configDirectory, name);
    try {
      return withDataDirectory(parseNetwork(name, readText(path)), join(cacheDirectory, 'networks'));
    } catch (cause) {
      throw new Error(`failed to load CNI config file ${path}: ${messageOf(cause)}`, { cause });
    }
  }

  /** Adds the addresses that plugins gave the pod. The runtime does not know them. */
  withAddresses(pod: RuntimePod): RuntimePod {
    const { id, ips, nodeNamespace } = this.#attachments.get(pod.uid) ?? {};
    if (ips === undefined || nodeNamespace !== this.#nodeNamespace) {
      return pod;
    }
    const sandboxes = pod.sandboxes.map((sandbox) =>
      sandbox.id === id ? { ...sandbox, ips, isWiredByOthers: true } : sandbox,
    );
    return { ...pod, sandboxes };
  }

  /**
   * @param accept picks the pod's addresses from the result's, or throws
   * @returns the picked ones
   */
  async add(
    pod: BoundPod,
    sandbox: { readonly id: string; readonly pid: number },
    { network, ranges }: { readonly network: CniNetwork; readonly ranges: readonly PodRange[] },
    accept: (ips: readonly string[]) => readonly string[],
  ): Promise<readonly string[]> {
    const { uid } = pod.metadata;
    await this.remove(uid);
    return this.#pods.run(uid, async () => {
      const values = capabilityValues(pod, ranges);
      const attachment = { pod: identityOf(pod), ...sandbox, nodeNamespace: this.#nodeNamespace, network, values };
      await this.#record(attachment);
      let result: CniResult | undefined;
      try {
        for (const plugin of network.plugins) {
          result = await this.#call('ADD', attachment, plugin, result);
        }
        const ips = accept(resultAddresses(result ?? {}));
        await this.#record({ ...attachment, ips, ...(result && { result }) });
        return ips;
      } catch (error) {
        // A plugin that is missing or misconfigured fails DEL too. That must not keep the others' addresses and rules.
        for (const plugin of network.plugins.toReversed()) {
          await this.#call('DEL', attachment, plugin, result).catch((err: unknown) =>
            this.#options.logger.info({ err, pod: attachment.pod }, 'cannot undo a failed CNI ADD'),
          );
        }
        await this.#drop(uid);
        throw error;
      }
    });
  }

  /**
   * Runs DEL if the pod has an attachment.
   * @throws when a plugin fails; the next call tries again
   */
  remove(podUid: string): Promise<void> {
    return this.#pods.run(podUid, async () => {
      const attachment = this.#attachments.get(podUid);
      if (attachment === undefined) {
        return;
      }
      try {
        for (const plugin of attachment.network.plugins.toReversed()) {
          await this.#call('DEL', attachment, plugin, attachment.result);
        }
      } catch (cause) {
        throw new Error(`failed to destroy network for sandbox "${attachment.id}": ${messageOf(cause)}`, { cause });
      }
      await this.#drop(podUid);
    });
  }

  /** Runs DEL for pods that left the runtime while the kubelet was down. A failure is tried again at the next start. */
  async removeOrphans(pods: readonly RuntimePod[]): Promise<void> {
    const orphans = [...this.#attachments.keys()].filter((uid) => !pods.some((pod) => pod.uid === uid));
    const warn = (err: unknown) => this.#options.logger.warn({ err }, 'cannot remove the network of a deleted pod');
    await Promise.all(orphans.map((uid) => this.remove(uid).catch(warn)));
  }

  async #record(attachment: Attachment): Promise<void> {
    await makeFolders(this.#options.cacheDirectory);
    await writeAtomically(join(this.#options.cacheDirectory, `${attachment.pod.uid}.json`), JSON.stringify(attachment));
    this.#attachments.set(attachment.pod.uid, attachment);
  }

  async #drop(podUid: string): Promise<void> {
    await rm(join(this.#options.cacheDirectory, `${podUid}.json`), { force: true });
    this.#attachments.delete(podUid);
  }

  async #call(
    command: 'ADD' | 'DEL',
    { pod, id, pid, network, values }: Attachment,
    plugin: CniNetwork['plugins'][number],
    previous: CniResult | undefined,
  ): Promise<CniResult | undefined> {
    const { pluginDirectories, run } = this.#options;
    // The PID of a sandbox that has exited may belong to another process by now.
    const runs = (await readFile(`/proc/${pid}/cgroup`, 'utf8').catch(unlessSystemError))?.includes(id);
    const environment = [
      `CNI_COMMAND=${command}`,
      `CNI_CONTAINERID=${id}`,
      `CNI_NETNS=${runs === true || command === 'ADD' ? `/proc/${pid}/ns/net` : ''}`,
      `CNI_IFNAME=${CNI_INTERFACE}`,
      `CNI_PATH=${pluginDirectories.join(':')}`,
      `CNI_ARGS=IgnoreUnknown=1;K8S_POD_NAMESPACE=${pod.namespace};K8S_POD_NAME=${pod.name};K8S_POD_INFRA_CONTAINER_ID=${id};K8S_POD_UID=${pod.uid}`,
    ];
    try {
      const program = pluginDirectories.map((folder) => join(folder, plugin.type)).find((path) => existsSync(path));
      if (program === undefined) {
        throw new Error(`failed to find plugin "${plugin.type}" in path [${pluginDirectories.join(' ')}]`);
      }
      const stdin = pluginInput(network, plugin, values, previous);
      const output = await run('env', [...environment, program], { stdin, timeoutMs: PLUGIN_MS_MAX });
      return command === 'ADD' ? JSON.parse(output) : undefined;
    } catch (cause) {
      const which = `type="${plugin.type}"${plugin.name ? ` name="${plugin.name}"` : ''}`;
      throw new Error(`plugin ${which} failed (${command === 'ADD' ? 'add' : 'delete'}): ${pluginMessage(cause)}`, {
        cause,
      });
    }
  }
}

/** A plugin reports its error as JSON on standard output. */
function pluginMessage(error: unknown): string {
  if (!(error instanceof CommandError)) {
    return messageOf(error);
  }
  try {
    const { msg, details } = JSON.parse(error.output);
    return details ? `${msg}; ${details}` : String(msg);
  } catch {
    return `netplugin ${error.message.replace(/^.*? (?=failed|does not end)/s, '')}`;
  }
}
