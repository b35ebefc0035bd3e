import { setTimeout as sleep } from 'node:timers/promises';
import type { Pod } from '@wherry/api';
import type { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { succeed } from '../../harness/run.ts';
import type { ApiClient, ApiRequest } from '../apiserver/api-client.ts';
import type { Fields, PodCase, Step } from './pod-case.ts';
import { isSettled, runningNames } from './settled.ts';

/** A node, and the namespace of its pods. */
export interface Side {
  readonly cluster: Cluster;
  readonly api: ApiClient;
  readonly node: string;
  readonly namespace: string;
  /** The kubelet's root directory. */
  readonly root: string;
  /** Put before a command to run it in the kubelet's namespaces. */
  readonly enter: readonly string[];
}

export interface PodEvent {
  readonly type: string;
  readonly reason: string;
  readonly message: string;
  readonly count?: number;
  readonly involvedObject: { readonly fieldPath?: string };
  readonly source: Fields;
}

/** What a user saw of one pod. Output has one character for each byte. */
export interface Observation {
  readonly status: Fields;
  /** The status at each `record` step. */
  readonly earlier?: readonly Fields[];
  readonly events: readonly PodEvent[];
  readonly output: Readonly<Record<string, string>>;
  /** The step whose condition did not come true. */
  readonly unmet?: Step;
}

const podsAtOnce = 14;
const stepTimeoutMs = 100_000;
const pollMs = 1000;
const quietMs = 2000;

export async function send({ api }: Side, request: ApiRequest): Promise<unknown> {
  const { status, body } = await api.send(request);
  if (status < 200 || status > 299) {
    throw new Error(`${request.method} ${request.path}: ${status} ${body}`);
  }
  return JSON.parse(body.toString());
}

/** The cluster-scoped kinds that cases create. All others are namespaced kinds of the core group. */
const clusterKinds: Readonly<Record<string, readonly [apiVersion: string, path: string]>> = {
  PersistentVolume: ['v1', '/api/v1/persistentvolumes'],
  CSIDriver: ['storage.k8s.io/v1', '/apis/storage.k8s.io/v1/csidrivers'],
  RuntimeClass: ['node.k8s.io/v1', '/apis/node.k8s.io/v1/runtimeclasses'],
};

export function create(side: Side, object: Fields): Promise<unknown> {
  const kind = String(object['kind']);
  const [apiVersion, path] = clusterKinds[kind] ?? [
    'v1',
    `/api/v1/namespaces/${side.namespace}/${kind.toLowerCase()}s`,
  ];
  const body = JSON.stringify({ apiVersion, ...object }).replaceAll('NAMESPACE', side.namespace);
  return send(side, { method: 'POST', path: `${path}?fieldValidation=Strict`, body });
}

async function prepare(side: Side, { before, objects = [] }: PodCase): Promise<void> {
  if (before !== undefined) {
    await succeed('sh', ['-ec', before]);
  }
  for (const object of objects) {
    const { metadata, spec } = (await create(side, object)) as { metadata: { name: string }; spec?: Fields };
    if (spec?.['volumeName'] === undefined) {
      continue;
    }
    const path = `/api/v1/namespaces/${side.namespace}/persistentvolumeclaims/${metadata.name}`;
    const isBound = await matches('"phase":"Bound"', async () => sortedJson(await send(side, { method: 'GET', path })));
    if (!isBound) {
      throw new Error(`The claim ${metadata.name} was not bound`);
    }
  }
}

/** Resolves when pods can be created in it. */
export async function makeNamespace(side: Side): Promise<Side> {
  await send(side, { method: 'POST', path: '/api/v1/namespaces', body: { metadata: { name: side.namespace } } });
  const path = `/api/v1/namespaces/${side.namespace}/serviceaccounts/default`;
  await eventually(`${side.namespace} has its service account`, () => send(side, { method: 'GET', path }));
  return side;
}

/** Works on several cases at a time, and then on those that must be alone. */
export async function inTurns<Named extends { readonly podCase: PodCase }>(
  cases: readonly Named[],
  work: (named: Named) => Promise<void>,
): Promise<void> {
  const waiting = cases.filter(({ podCase }) => !podCase.isAlone).values();
  const worker = async (): Promise<void> => {
    for (const named of waiting) {
      await work(named);
    }
  };
  await Promise.all(Array.from({ length: podsAtOnce }, worker));
  for (const named of cases.filter(({ podCase }) => podCase.isAlone)) {
    await work(named);
  }
}

/** Creates the pod, takes its steps, and deletes it. */
export async function observe(shared: Side, name: string, template: PodCase): Promise<Observation> {
  const unique = `${shared.namespace}-${name}`;
  const side = template.ownNamespace ? await makeNamespace({ ...shared, namespace: unique }) : shared;
  const node = (await send(side, { method: 'GET', path: `/api/v1/nodes/${side.node}` })) as Pod;
  const text = JSON.stringify(template).replaceAll('CASE', unique);
  const podCase: PodCase = JSON.parse(
    text.replaceAll('"NODE-UID"', `"${node.metadata.uid}"`).replaceAll('"NODE"', `"${side.node}"`),
  );
  const { metadata, spec, steps } = podCase;
  await prepare(side, podCase);
  const run = new PodRun(side, name);
  const held = { ...metadata, name, finalizers: ['wherry.test/observed'] };
  await create(side, { kind: 'Pod', metadata: held, spec: { ...spec, nodeName: side.node } });
  try {
    for (const step of steps) {
      if (!(await run.take(step))) {
        return { ...(await run.observation()), unmet: step };
      }
    }
    return await run.observation();
  } finally {
    await run.remove();
  }
}

class PodRun {
  readonly #side: Side;
  readonly #name: string;
  readonly #path: string;
  readonly #output: Record<string, string> = {};
  readonly #earlier: Fields[] = [];
  #isDeleted = false;

  constructor(side: Side, name: string) {
    this.#side = side;
    this.#name = name;
    this.#path = `/api/v1/namespaces/${side.namespace}/pods/${name}`;
  }

  /** @returns false if the step timed out */
  async take(step: Step): Promise<boolean> {
    if ('status' in step) {
      return matches(step.status, async () => sortedJson((await this.#pod()).status));
    }
    if ('log' in step) {
      return matches(step.log, () => this.#log('container=main'));
    }
    if ('event' in step) {
      const lines = async () => (await this.#events()).map(({ reason, message }) => `${reason} ${message}`).join('\n');
      return matches(step.event, lines);
    }
    if ('delete' in step) {
      this.#isDeleted = true;
      await send(this.#side, { method: 'DELETE', path: this.#path, body: step.delete });
      const progress = ({ metadata, status }: Pod) => `${metadata.deletionGracePeriodSeconds} ${status['phase']}`;
      return matches('^0 (Succeeded|Failed)', async () => progress(await this.#pod()));
    }
    if ('record' in step) {
      return this.#record(step.record === true);
    }
    const node = `/api/v1/nodes/${this.#side.node}`;
    if ('nodeIs' in step) {
      return matches(step.nodeIs, async () => sortedJson(await send(this.#side, { method: 'GET', path: node })));
    }
    const pathOf = ({ kind, name }) => `/api/v1/namespaces/${this.#side.namespace}/${kind.toLowerCase()}s/${name}`;
    if ('patch' in step) {
      await this.#patch(step.patch, step.subresource);
    } else if ('add' in step) {
      await this.#change(this.#path, 'json', [{ op: 'add', path: step.add, value: step.value }]);
    } else if ('update' in step) {
      await this.#change(pathOf(step.update), 'merge', step.with);
    } else if ('node' in step) {
      await this.#change(node, 'merge', step.node);
    } else if ('remove' in step) {
      await send(this.#side, { method: 'DELETE', path: pathOf(step.remove) });
    } else if ('deleting' in step) {
      await send(this.#side, { method: 'DELETE', path: this.#path, body: step.deleting });
    } else if ('pauseMs' in step) {
      await sleep(step.pauseMs);
    } else if ('create' in step) {
      await create(this.#side, step.create);
    } else if ('query' in step) {
      this.#output[`log?${step.query}`] = await this.#log(step.query);
    } else {
      await this.#kubectl(step.kubectl, step.input ?? '');
    }
    return true;
  }

  async #record(withViews: boolean): Promise<boolean> {
    const number = this.#earlier.length;
    // The official kubelet refreshes a pod's volumes side by side, so the first view may show some as they were.
    for (const step of withViews ? [`${number}-first`, `${number}`] : []) {
      await this.#patch({ metadata: { annotations: { step } } });
      if (!(await matches('^true$', async () => String(await this.#readViews(step, number))))) {
        return false;
      }
    }
    this.#earlier.push((await this.#quietPod()).status);
    return true;
  }

  /** @returns whether the pod has settled, and each container that runs has printed its view of this step */
  async #readViews(step: string, number: number): Promise<boolean> {
    const pod = await this.#pod();
    if (!isSettled(pod)) {
      return false;
    }
    for (const name of runningNames(pod)) {
      const view = new RegExp(`^view ${step}\\n(.*)^end ${step}$`, 'ms').exec(await this.#log(`container=${name}`));
      if (view === null) {
        return false;
      }
      this.#output[`${name} at ${number}`] = view[1];
    }
    return true;
  }

  /** Once the pod has not changed for a while. */
  async #quietPod(): Promise<Pod> {
    // The sandbox of a pod that has ended is stopped a little later.
    await matches('^false$', async () => String(isSandboxLeft(await this.#pod())));
    let pod = await this.#pod();
    for (let round = 0, before = ''; round < 5 && before !== pod.metadata.resourceVersion; round += 1) {
      before = pod.metadata.resourceVersion;
      await sleep(quietMs);
      pod = await this.#pod();
    }
    return pod;
  }

  async observation(): Promise<Observation> {
    const pod = await this.#quietPod();
    // A deleted pod's containers may be removed at any moment.
    const lists = this.#isDeleted ? [] : ['initContainers', 'containers', 'ephemeralContainers'];
    for (const { name } of lists.flatMap((list) => pod.spec[list] ?? [])) {
      // Which views a run has printed depends on when it started.
      this.#output[name] = (await this.#log(`container=${name}`)).replace(/^view .*/ms, '');
    }
    return { status: pod.status, earlier: this.#earlier, events: await this.#events(), output: this.#output };
  }

  async remove(): Promise<void> {
    await send(this.#side, { method: 'DELETE', path: this.#path, body: { gracePeriodSeconds: 1 } });
    await this.#patch({ metadata: { finalizers: null } });
  }

  async #kubectl(args: readonly string[], input: string): Promise<void> {
    const named = args.map((arg) => (arg === 'POD' ? this.#name : arg));
    const { code, stdout, stderr } = await this.#side.cluster.kubectl(['-n', this.#side.namespace, ...named], {
      input,
    });
    this.#output[args.join(' ')] = `exit ${code}\n${stdout}\nstderr:\n${stderr}`;
  }

  #patch(body: Fields, subresource?: string): Promise<unknown> {
    const path = subresource === undefined ? this.#path : `${this.#path}/${subresource}`;
    return this.#change(path, 'strategic-merge', body);
  }

  #change(path: string, type: string, body: object): Promise<unknown> {
    const headers = { 'content-type': `application/${type}-patch+json` };
    return send(this.#side, { method: 'PATCH', path, headers, body });
  }

  #pod(): Promise<Pod> {
    return send(this.#side, { method: 'GET', path: this.#path }) as Promise<Pod>;
  }

  async #events(): Promise<readonly PodEvent[]> {
    const path = `/api/v1/namespaces/${this.#side.namespace}/events?fieldSelector=involvedObject.name=${this.#name}`;
    return ((await send(this.#side, { method: 'GET', path })) as { items: PodEvent[] }).items;
  }

  async #log(query: string): Promise<string> {
    const { status, body } = await this.#side.api.send({ method: 'GET', path: `${this.#path}/log?${query}` });
    return status === 200 ? body.toString('latin1') : `${status} ${JSON.parse(body.toString()).message}`;
  }
}

function isSandboxLeft({ status }: Pod): boolean {
  const text = sortedJson(status);
  return /"phase":"(Succeeded|Failed)"/.test(text) && text.includes('"True","type":"PodReadyToStartContainers"');
}

async function matches(expression: string, read: () => Promise<string>): Promise<boolean> {
  for (const endMs = Date.now() + stepTimeoutMs; Date.now() < endMs; await sleep(pollMs)) {
    if (new RegExp(expression, 'm').test(await read())) {
      return true;
    }
  }
  return false;
}

/** With the keys of each object in alphabetical order. */
export const sortedJson = (value: unknown): string =>
  JSON.stringify(value, (_, inner) =>
    typeof inner === 'object' && inner !== null && !Array.isArray(inner)
      ? Object.fromEntries(Object.entries(inner).sort(([a], [b]) => (a < b ? -1 : 1)))
      : inner,
  );
