// Requests and renews the certificates of `podCertificate` sources. A pod's next sync writes them into its volume.
// Keys are kept only in memory and in the volume. So a restarted kubelet requests each certificate again, and the pod
// keeps its files until that is issued.
// Upstream: pkg/kubelet/podcertificate/podcertificatemanager.go.
import {
  type BoundPod,
  type PodCertificateProjection,
  type PodCertificateRequest,
  resources,
  type Stored,
} from '@wherry/api';
import { type ApiClient, type Informer, type InformerFactory, runWorkers, WorkQueue } from '@wherry/client';
import {
  type Clock,
  declareWait,
  type Logger,
  type Metrics,
  metricAtScrape,
  type Random,
  type Scope,
} from '@wherry/daemon';
import { decodePem, getOrInsert, withoutUndefined } from '@wherry/formats';
import type { PodEvents } from '../../apiclient/pod-events.ts';
import {
  type CertificateState,
  type Credentials,
  credentialsOf,
  nextStep,
  stateName,
} from '../plan/pod-certificate.ts';

export interface PodCertificatesOptions {
  readonly client: ApiClient;
  readonly informers: InformerFactory;
  readonly events: PodEvents;
  /** Makes a key of this type, and a PKCS#10 request for it (PEM). */
  readonly newRequest: (keyType: string) => Promise<{ readonly request: string; readonly key: string }>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly scope: Scope;
}

interface Entry {
  readonly pod: BoundPod;
  readonly source: PodCertificateProjection;
  state: CertificateState;
}

const CHECK = declareWait({
  id: 'pod-certificate-check',
  ms: 60_000,
  upstream: {
    source: 'pkg/kubelet/podcertificate/podcertificatemanager.go, runRefreshPass',
    length: '1 to 2 min, for certificates whose `beginRefreshAt` has passed by up to 5 min',
  },
  standing: {
    kind: 'unchecked',
    why: 'It needs a signer, and a certificate is renewed after ten minutes at the earliest.',
  },
});
const JITTER_MS_MAX = 300_000;
const ABANDON_AFTER_MS = 600_000;

export class PodCertificates {
  readonly #options: PodCertificatesOptions;
  /** The keys are `<pod's UID>/<volume>/<index of the source>`. */
  readonly #entries = new Map<string, Entry>();
  readonly #queue: WorkQueue;
  #requests: Informer<Stored<PodCertificateRequest>> | undefined;

  constructor(options: PodCertificatesOptions) {
    this.#options = options;
    this.#queue = new WorkQueue(options.clock);
    const help = 'The number of pod certificate projected volume sources, by signer and state.';
    metricAtScrape(options.metrics, 'gauge', 'kubelet_podcertificate_states', help, () => this.#counts());
  }

  /**
   * The first call for a source begins to request its certificate.
   * @param place tells the source from the pod's others
   * @throws VolumeError until it is issued, and if it is refused
   */
  credentials(pod: BoundPod, place: string, source: PodCertificateProjection): Credentials {
    this.#requests ??= this.#start(pod.spec?.nodeName ?? '');
    const key = `${pod.metadata.uid}/${place}`;
    const entry = getOrInsert(this.#entries, key, () => {
      this.#queue.add(key);
      return { pod, source, state: {} };
    });
    return credentialsOf(entry.state);
  }

  forget(podUid: string): void {
    for (const key of this.#keysOf(podUid)) {
      this.#entries.delete(key);
    }
  }

  #keysOf(podUid: string): readonly string[] {
    return [...this.#entries.keys()].filter((key) => key.startsWith(`${podUid}/`));
  }

  #start(nodeName: string): Informer<Stored<PodCertificateRequest>> {
    const { informers, scope, logger } = this.#options;
    const requests = informers.informer(resources.podcertificaterequests, {
      fieldSelector: `spec.nodeName=${nodeName}`,
    });
    requests.onChange(({ object }) => {
      for (const key of this.#keysOf(object.spec.podUID)) {
        this.#queue.add(key);
      }
    });
    runWorkers({
      name: 'podcertificate',
      queue: this.#queue,
      workers: 1,
      scope,
      logger,
      logFailure: (key, err) => logger.error({ key, err }, 'while handling podCertificate projected volume source'),
      reconcile: (key) => this.#reconcile(key),
    });
    return requests;
  }

  async #reconcile(key: string): Promise<{ readonly requeueAfterMs: number } | undefined> {
    const { clock, random, events } = this.#options;
    const entry = this.#entries.get(key);
    if (entry === undefined) {
      return undefined;
    }
    const { pod, state: before } = entry;
    const request = before.pending && this.#requests?.get(`${pod.metadata.namespace}/${before.pending.name}`);
    const { state, warnings, needsRequest } = nextStep(before, request, clock.now(), random.integer(JITTER_MS_MAX));
    entry.state = state;
    for (const { reason, message } of warnings) {
      events.pod(pod, 'Warning', reason, message);
    }
    if (needsRequest) {
      entry.state = { ...state, pending: await this.#request(entry) };
    }
    return { requeueAfterMs: CHECK.ms + random.integer(CHECK.ms) };
  }

  async #request({ pod, source }: Entry): Promise<NonNullable<CertificateState['pending']>> {
    const { client, clock, random, newRequest } = this.#options;
    const { namespace, name: podName, uid: podUID } = pod.metadata;
    const { serviceAccountName = '', nodeName = '' } = pod.spec ?? {};
    const account = await client.get(resources.serviceaccounts, serviceAccountName, { namespace });
    const node = await client.get(resources.nodes, nodeName);
    const { key, request } = await newRequest(source.keyType);
    const { metadata } = await client.create(resources.podcertificaterequests, {
      apiVersion: 'certificates.k8s.io/v1',
      kind: 'PodCertificateRequest',
      metadata: {
        namespace,
        generateName: 'req-',
        ownerReferences: [{ apiVersion: 'v1', kind: 'Pod', name: podName, uid: podUID }],
      },
      spec: {
        signerName: source.signerName,
        podName,
        podUID,
        serviceAccountName,
        serviceAccountUID: account.metadata.uid,
        nodeName,
        nodeUID: node.metadata.uid,
        stubPKCS10Request: Buffer.from(decodePem(request)[0]?.bytes ?? []).toString('base64'),
        ...withoutUndefined({
          maxExpirationSeconds: source.maxExpirationSeconds,
          unverifiedUserAnnotations: source.userAnnotations,
        }),
      },
    });
    return { key, name: metadata.name, abandonAtMs: clock.now() + ABANDON_AFTER_MS + random.integer(JITTER_MS_MAX) };
  }

  #counts(): { readonly labels: Readonly<Record<string, string>>; readonly value: number }[] {
    const nowMs = this.#options.clock.now();
    const all = [...this.#entries.values()].map(({ source, state }) => ({
      signer_name: source.signerName,
      state: stateName(state, nowMs),
    }));
    const groups = Map.groupBy(all, (labels) => `${labels.signer_name} ${labels.state}`);
    return [...groups.values()].map((group) => ({ labels: { ...group[0] }, value: group.length }));
  }
}
