import assert from 'node:assert/strict';
import { once } from 'node:events';
import { Agent, request } from 'node:https';
import { type Pod, resources } from '@wherry/api';
import { ApiClient, loadKubeconfig, type ServerConnection, type Transport } from '@wherry/client';
import { installed } from './disk.ts';
import type { Machine, User } from './machine.ts';

export const namespace = 'default';

/**
 * A cluster in a VM, as one user sees it. The user's commands run in the guest. The suite's own queries run on the
 * host, through ssh, because starting the CLI is slow under emulation.
 */
export class GuestCluster implements AsyncDisposable {
  readonly machine: Machine;
  readonly user: User;
  readonly #kubeconfig: string | undefined;
  #client: ApiClient | undefined;
  /** Where NodePort 30080 answers in the guest. */
  echoUrl = '';

  /** @param kubeconfig of a cluster that `wherry up` did not make */
  constructor(machine: Machine, user: User, kubeconfig?: string) {
    this.machine = machine;
    this.user = user;
    this.#kubeconfig = kubeconfig;
  }

  /**
   * Runs a shell command as the user.
   * @returns its standard output
   */
  sh(command: string): Promise<string> {
    const environment = this.#kubeconfig === undefined ? '' : `export KUBECONFIG=${this.#kubeconfig}; `;
    return this.machine.ok(environment + command, this.user);
  }

  get api(): ApiClient {
    assert(this.#client !== undefined, 'the cluster did not start');
    return this.#client;
  }

  /** Call it once the kubeconfig exists, and after each reboot. */
  async connect(): Promise<void> {
    await this[Symbol.asyncDispose]();
    const text = await this.sh(`cat ${this.#kubeconfig ?? '~/.wherry/default/kubeconfig'}`);
    const { connection } = loadKubeconfig(text, (path) => assert.fail(`the kubeconfig refers to ${path}`));
    const port = await this.machine.forward(Number(new URL(connection.server).port));
    this.#client = new ApiClient(patientTransport(connection, port));
  }

  async pods(labelSelector: string): Promise<readonly Pod[]> {
    return (await this.api.list(resources.pods, { namespace, labelSelector })).items;
  }

  /** Waits until exactly that many pods of the app are Ready and not being deleted. */
  readyPods(app: string, count: number): Promise<readonly Pod[]> {
    return this.machine.eventually(`${count} Ready pods of ${app}`, async () => {
      const pods = (await this.pods(`app=${app}`)).filter(({ metadata }) => metadata.deletionTimestamp === undefined);
      const states = pods.map(({ status }) => status.containerStatuses?.[0]?.state ?? status);
      assert(pods.length === count && pods.every(isReady), JSON.stringify(states));
      return pods;
    });
  }

  nodeIs(name: string, ready: 'True' | 'Unknown', seconds?: number): Promise<void> {
    const hasCondition = async () => {
      const { status } = await this.api.get(resources.nodes, name);
      const condition = status.conditions.find(({ type }) => type === 'Ready');
      assert.equal(condition?.status, ready, JSON.stringify(condition));
    };
    return this.machine.eventually(`node ${name} has Ready=${ready}`, hasCondition, seconds);
  }

  /**
   * With fewer replicas than the example has: each pod costs the host most of a minute.
   * @returns its Ready pods
   */
  async apply(example: 'echo' | 'visits', replicas: number): Promise<readonly Pod[]> {
    await this.sh(
      `sed 's/replicas: .*/replicas: ${replicas}/' ${installed}/examples/${example}.yaml | wherry apply -f -`,
    );
    return this.readyPods(example, replicas);
  }

  async applyEcho(): Promise<void> {
    await this.echoAnswers(await this.apply('echo', 2));
  }

  /** Waits until requests to the NodePort all succeed, and reach these pods and no others. */
  echoAnswers(pods: readonly Pod[]): Promise<void> {
    return this.machine.eventually(`${this.echoUrl} answers`, async () => {
      const answers = await this.sh(fetchCommand(`${this.echoUrl}/?[1-10]`));
      assert.deepEqual(new Set(answers.match(/(?<=Hello from )\S+/g)), new Set(pods.map(nameOf)));
    });
  }

  /** Starts a pod that runs a shell command once, in the sample image. */
  startPod(name: string, script: string, { limits = {}, ...spec } = {}): Promise<Pod> {
    const containers = [{ name: 'main', image: 'wherry/echo:1', command: ['sh', '-c', script], resources: { limits } }];
    const pod = { metadata: { name }, spec: { restartPolicy: 'Never', containers, ...spec } };
    return this.api.create(resources.pods, pod, { namespace });
  }

  /** Waits until that pod has ended, and deletes it. */
  async outcome(name: string) {
    const { status } = await this.machine.eventually(`pod ${name} ends`, async () => {
      const pod = await this.api.get(resources.pods, name, { namespace });
      assert.match(pod.status.phase, /Succeeded|Failed/, JSON.stringify(pod.status));
      return pod;
    });
    const response = await this.api.raw({ method: 'GET', path: `/api/v1/namespaces/${namespace}/pods/${name}/log` });
    const log = Buffer.concat(await Array.fromAsync(response.body)).toString();
    await this.api.delete(resources.pods, name, { namespace });
    const { exitCode, reason } = status.containerStatuses[0].state.terminated;
    return { phase: status.phase, exitCode, reason, log };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#client?.close();
    this.#client = undefined;
  }
}

/** Without the client's usual timeouts: they would count the host's seconds. */
function patientTransport({ ca, cert, key }: ServerConnection, port: number): Transport {
  // The certificate that kubeadm makes does not name 127.0.0.1.
  const agent = new Agent({ ca, cert, key, servername: 'kubernetes', keepAlive: true });
  return {
    async request({ method, path, headers, body }) {
      const length = { 'content-length': Buffer.byteLength(body ?? '') };
      const sent = request({ host: '127.0.0.1', port, agent, method, path, headers: { ...headers, ...length } });
      const [response] = await once(sent.end(body), 'response');
      return { status: response.statusCode, headers: response.headers, body: response };
    },
    close: async () => agent.destroy(),
  };
}

/** Each request has a connection of its own. */
export const fetchCommand = (url: string): string => `curl -fsS --fail-early -m 20 -H 'Connection: close' '${url}'`;

/** The same in the sample image, which has no curl. */
export const fetchInPod = (url: string): string =>
  `node -e "http.get('${url}', (answer) => answer.pipe(process.stdout))"`;

export const nameOf = ({ metadata }: Pod): string => metadata.name;

const isReady = ({ status }: Pod): boolean =>
  status.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True') === true;
