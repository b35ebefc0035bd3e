import { generateKeyPairSync } from 'node:crypto';
import { type Node, type Pod, resources } from '@wherry/api';
import { ApiClient, ClientThrottle, type PlanRecord, type RequestLimit, type Transport } from '@wherry/client';
import {
  createMetrics,
  type LogFields,
  type Logger,
  type Mitigation,
  parseFlags,
  Scope,
  seededRandom,
  silentLogger,
  VirtualClock,
  type Wait,
} from '@wherry/daemon';
import { type Gates, rfc3339 } from '@wherry/formats';
import { chosenControllers } from '../controllers.ts';
import { flags, parseOptions } from '../flags.ts';
import { startControllers } from '../manager.ts';
import { controllerRules } from '../mitigations.ts';
import { ControllerClients } from '../runtime/controller-clients.ts';
import type { Machine } from '../runtime/machines.ts';
import { nodeCryptography } from '../runtime/node-cryptography.ts';
import type { Options } from '../runtime/options.ts';
import { FakeApi } from './fake-api.ts';

const testFlags = parseFlags(flags, [
  '--kubeconfig=test',
  '--allocate-node-cidrs',
  '--cluster-cidr=10.244.0.0/16',
  '--service-cluster-ip-range=10.96.0.0/12',
  '--cluster-name=test',
  '--local-machines=/machines',
  '--configure-cloud-routes',
  '--load-balancer-cidrs=192.0.2.8/30',
]);

export const testOptions: Options = parseOptions(testFlags, {
  rootCa: 'CA',
  serviceAccountKey: generateKeyPairSync('ec', { namedCurve: 'P-256' })
    .privateKey.export({ type: 'pkcs8', format: 'pem' })
    .toString(),
  clusterSigning: undefined,
});

/** How a world differs from a default cluster. */
export interface WorldSettings {
  readonly controllers: readonly string[];
  /** The mitigations that are on; none by default. */
  readonly mitigations?: readonly Mitigation[];
  readonly gates?: Gates;
  readonly options?: Partial<Options>;
  /** As `--kube-api-qps` and `--kube-api-burst` set it; no limit by default. */
  readonly limit?: RequestLimit;
}

/** Controllers on a fake API server and a virtual clock, with a minimal scheduler and kubelet. */
export class World {
  readonly clock = new VirtualClock();
  readonly api: FakeApi;
  readonly client;
  readonly #random = seededRandom(7);
  #scope: Scope;
  readonly #settings: WorldSettings;
  #pods = 0;
  /** The state that a started pod reaches; Running and ready by default. */
  outcome: (pod: Pod) => { readonly phase: string; readonly ready: boolean } = () => ({
    phase: 'Running',
    ready: true,
  });
  /** The output of host commands; none is really run. */
  hostCommand: (program: string, args: readonly string[], input?: string) => string = () => '';
  /** The local provider's machines. */
  machines: () => readonly Machine[] = () => [];
  /** Whether the fake kubelet starts and terminates pods. */
  kubeletsRun = true;
  /** How long the response to a write takes; its watch events arrive at once. */
  responseDelayMs = 0;
  /** The plans that the controllers have logged. */
  readonly plans: PlanRecord[] = [];
  /** The waits that they have logged. */
  readonly waits: Wait[] = [];
  /** Their other lines at the default verbosity, with the message as `msg`. */
  readonly lines: LogFields[] = [];

  constructor(...given: readonly string[] | readonly [WorldSettings]) {
    const [first] = given;
    this.api = new FakeApi(this.clock, this.#random);
    this.client = this.api.client;
    this.#settings =
      typeof first === 'object' ? first : { controllers: given.filter((each) => typeof each === 'string') };
    this.#scope = this.#start();
  }

  /** Writes (except events) until the controllers crash. The last one succeeds, but its response is lost. */
  writesLeft = Number.POSITIVE_INFINITY;

  /** Sends a request of the controllers. Tests replace it to refuse or delay requests. */
  send: Transport['request'] = (request) => this.api.request(request);

  #crashingTransport(): Transport {
    return {
      request: async (request) => {
        if (this.writesLeft <= 0) {
          throw new Error('the controllers are dead');
        }
        const response = await this.send(request);
        const counts = request.method !== 'GET' && !request.path.endsWith('/events');
        if (counts && --this.writesLeft <= 0) {
          throw new Error('the controllers die');
        }
        if (counts && this.responseDelayMs > 0) {
          await this.clock.sleep(this.responseDelayMs);
        }
        return response;
      },
      close: async () => undefined,
    };
  }

  #start(): Scope {
    const scope = new Scope('world', silentLogger, (work, error) => {
      throw new Error(`${work} failed`, { cause: error });
    });
    const logger: Logger = {
      ...silentLogger,
      warn: (fields, msg) => this.lines.push({ ...fields, msg }),
      info: ({ plan, wait, ...fields }, msg) => {
        if (plan === undefined && wait === undefined) {
          this.lines.push({ ...fields, msg });
        }
        if (plan !== undefined) {
          this.plans.push(plan as PlanRecord);
        }
        if (wait !== undefined) {
          this.waits.push(wait as Wait);
        }
      },
      child: () => logger,
    };
    const client = new ApiClient(this.#crashingTransport());
    const throttle = new ClientThrottle({ clock: this.clock, logger });
    const { controllers, mitigations, gates, options, limit } = this.#settings;
    startControllers({
      ...controllerRules({ mitigations: new Set(mitigations) }),
      clients: new ControllerClients({ client, clock: this.clock, logger, scope, throttle, limit }),
      gates,
      clock: this.clock,
      random: this.#random,
      logger,
      metrics: createMetrics(),
      scope,
      options: { ...testOptions, ...options },
      controllers: chosenControllers(controllers),
      cryptography: nodeCryptography,
      listMachines: async () => this.machines(),
      runHostCommand: async (program, args, input) => this.hostCommand(program, args, input),
    });
    return scope;
  }

  /** Stops the controllers wherever they are and starts new ones, as after a leader change. */
  async restart(): Promise<void> {
    await this.close();
    this.writesLeft = Number.POSITIVE_INFINITY;
    this.#scope = this.#start();
  }

  async close(): Promise<void> {
    const closing = this.#scope.close();
    await this.clock.advance(0);
    await closing;
  }

  /** The recorded events, each as `reason: message`. */
  events(): readonly string[] {
    return this.api.list(resources.events).map(({ reason, message }) => `${reason}: ${message}`);
  }

  async addNode(name: string): Promise<void> {
    const conditions = [{ type: 'Ready', status: 'True', lastHeartbeatTime: rfc3339(this.clock.now()) }];
    const node: Node = { metadata: { name }, status: { conditions } };
    await this.client.create(resources.nodes, node);
  }

  /** Advances the clock, while pods are bound, started and terminated. */
  async run(ms: number, stepMs = 100): Promise<void> {
    for (let passed = 0; passed < ms; passed += stepMs) {
      await this.clock.advance(stepMs);
      if (this.kubeletsRun) {
        for (const pod of this.api.list(resources.pods)) {
          await this.#runKubelet(pod);
        }
      }
    }
    await this.clock.advance(0);
  }

  async #runKubelet(pod: Pod): Promise<void> {
    const { name = '', namespace = '', deletionTimestamp } = pod.metadata ?? {};
    if (deletionTimestamp !== undefined && pod.metadata?.deletionGracePeriodSeconds !== 0) {
      await this.client.delete(resources.pods, name, { namespace, gracePeriodSeconds: 0 });
      return;
    }
    if (pod.status?.phase !== undefined || deletionTimestamp !== undefined) {
      return;
    }
    const nodes = this.api.list(resources.nodes);
    const nodeName = pod.spec?.nodeName ?? nodes[this.#pods % Math.max(1, nodes.length)]?.metadata?.name ?? 'node';
    const ip = `10.244.${this.#pods >> 8}.${this.#pods++ & 255}`;
    await this.client.patch(resources.pods, name, { spec: { nodeName } }, { namespace });
    const { phase, ready } = this.outcome(pod);
    const now = rfc3339(this.clock.now());
    const status = {
      phase,
      startTime: now,
      podIP: ip,
      podIPs: [{ ip }],
      conditions: [{ type: 'Ready', status: ready ? 'True' : 'False', lastTransitionTime: now }],
    };
    await this.client.patch(resources.pods, name, { status }, { namespace, subresource: 'status' });
  }
}
