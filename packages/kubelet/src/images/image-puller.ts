// Ensures that a container's image is on the node, following its pull policy. Failures carry upstream's reasons, and
// each pair of pod and image has its own back-off.
// Upstream: pkg/kubelet/images/image_manager.go, EnsureImageExists.

import { type BoundPod, objectKey } from '@wherry/api';
import { type Clock, inGoWording, type Logger } from '@wherry/daemon';
import { formatDuration, messageOf, setNewest } from '@wherry/formats';
import type { References } from '../apiclient/object-cache.ts';
import type { EventType, PodEvents } from '../apiclient/pod-events.ts';
import { type BackoffEntry, backoffLeftMs, nextBackoff } from '../runtime/plan/backoff.ts';
import type { StartFailure } from '../runtime/plan/runtime-state.ts';
import { type ImageInfo, identityOf, type RegistryAuth, type Runtime } from '../runtime/runtime.ts';
import { imageAdvice } from './plan/image-advice.ts';
import { type ImageReference, imageNameProblem, parseImageReference, pullPolicy } from './plan/image-reference.ts';
import { credentialsIn, dockerConfigOf, lookUp, type PullCredential, serverAddress } from './plan/keyring.ts';
import { defaultVerification, needsVerification, type PullVerification } from './plan/pull-verification.ts';
import { type PullLimits, PullQueue } from './pull-queue.ts';
import { accessKeys, type PullRecords } from './pull-records.ts';

/** An image that a container or an image volume needs. */
export interface ImageRequest {
  readonly image: string;
  readonly pullPolicy: string | undefined;
  /** Undefined for an image volume. */
  readonly container: string | undefined;
  /** The container has run with this image before, so it may restart even when its pull secrets cannot be read. */
  readonly hasRun?: boolean;
}

export type ImageOutcome =
  | { readonly kind: 'present'; readonly image: ImageInfo; readonly reference: string }
  | { readonly kind: 'failed'; readonly failure: StartFailure };

interface Credentials {
  readonly auth: RegistryAuth;
  readonly keys: readonly string[];
}

export interface ImagePullerOptions {
  readonly runtime: Runtime;
  readonly keys: PullRecords;
  readonly references: References;
  readonly events: PodEvents;
  readonly clock: Clock;
  readonly logger?: Logger | undefined;
  /** By default four pulls run at a time, without a rate limit. */
  readonly limits?: PullLimits | undefined;
  /** Whether to mention `wherry image load` when an image is missing. */
  readonly suggestsLoad?: boolean | undefined;
  readonly verification?: PullVerification | undefined;
  /** Tried after the pod's pull secrets. */
  readonly nodeCredentials?: (() => Promise<readonly PullCredential[]>) | undefined;
}

const defaultLimits: PullLimits = { concurrentMax: 4, perSecond: 0, burst: 0 };
const ENTRIES_MAX = 2_000;

export class ImagePuller {
  readonly #options: ImagePullerOptions;
  readonly #queue: PullQueue;
  readonly #failures = new Map<
    string,
    { readonly entry: BackoffEntry; readonly failedAtMs: number; readonly message: string }
  >();

  constructor(options: ImagePullerOptions) {
    this.#options = options;
    this.#queue = new PullQueue(options.limits ?? defaultLimits, options.clock);
  }

  async ensure(pod: BoundPod, request: ImageRequest, signal: AbortSignal): Promise<ImageOutcome> {
    const { runtime } = this.#options;
    const { image: name } = request;
    const reference = parseImageReference(name);
    if (reference === undefined) {
      const message = `Failed to apply default image tag "${name}": couldn't parse image name "${name}": ${imageNameProblem(name)}`;
      this.#recordEvent(pod, request, 'Warning', 'InspectFailed', message);
      return { kind: 'failed', failure: { reason: 'InvalidImageName', message } };
    }
    const policy = pullPolicy(name, request.pullPolicy);
    let present: ImageInfo | undefined;
    try {
      present = policy === 'Always' ? undefined : await runtime.image(reference.text);
    } catch (error) {
      const message = `Failed to inspect image "${name}": ${inGoWording(messageOf(error))}`;
      this.#recordEvent(pod, request, 'Warning', 'InspectFailed', message);
      return { kind: 'failed', failure: { reason: 'ImageInspectError', message } };
    }
    if (present !== undefined && (request.hasRun === true || (await this.#mayUse(pod, present, reference)))) {
      const text = `Container image "${name}" already present on machine and can be accessed by the pod`;
      this.#recordEvent(pod, request, 'Normal', 'Pulled', text);
      return { kind: 'present', image: present, reference: reference.text };
    }
    if (policy === 'Never') {
      const message = `Container image "${name}" is not present with pull policy of Never`;
      this.#recordEvent(pod, request, 'Warning', 'ErrImageNeverPull', message);
      await this.#advise(pod, request, reference);
      return { kind: 'failed', failure: { reason: 'ErrImageNeverPull', message } };
    }
    return this.#pull(pod, request, reference, signal);
  }

  async #mayUse(pod: BoundPod, image: ImageInfo, reference: ImageReference): Promise<boolean> {
    const { keys: records, verification = defaultVerification } = this.#options;
    const allowed = await records.keysOf(recordKey(image, reference));
    if (!needsVerification(verification, reference, allowed !== undefined)) {
      return true;
    }
    if (allowed === undefined) {
      return false;
    }
    if (allowed.length === 0) {
      return true;
    }
    const own = (await this.#credentials(pod, reference)).credentials.flatMap(({ keys }) => keys);
    return own.some((key) => allowed.includes(key));
  }

  async #pull(
    pod: BoundPod,
    request: ImageRequest,
    reference: ImageReference,
    signal: AbortSignal,
  ): Promise<ImageOutcome> {
    const { runtime, clock } = this.#options;
    const { image: name, container } = request;
    const key = `${pod.metadata.uid} ${reference.text}`;
    const failed = this.#failures.get(key);
    const leftMs = failed === undefined ? 0 : backoffLeftMs(failed.entry, failed.failedAtMs, clock.now());
    if (failed !== undefined && leftMs > 0) {
      this.#recordEvent(pod, request, 'Normal', 'BackOff', `Back-off pulling image "${name}"`);
      const message = `Back-off pulling image "${name}": ErrImagePull: ${failed.message}`;
      return { kind: 'failed', failure: { reason: 'ImagePullBackOff', message } };
    }
    this.#recordEvent(pod, request, 'Normal', 'Pulling', `Pulling image "${name}"`);
    const askedAtMs = clock.monotonicMs();
    let missingSecrets: readonly string[] = [];
    try {
      const ofNode = lookUp((await this.#options.nodeCredentials?.()) ?? [], reference);
      const ofPod = await this.#credentials(pod, reference);
      missingSecrets = ofPod.missing;
      const candidates = [
        ...ofPod.credentials,
        ...ofNode.map((found) => ({ auth: authOf(found, reference), keys: [] })),
      ];
      const { keys, pullMs } = await this.#queue.run(async () => {
        const startedAtMs = clock.monotonicMs();
        const keys = await pullWithAny(candidates, signal, (auth) =>
          runtime.pullImage(reference.text, auth, signal, { pod: identityOf(pod), container }),
        );
        return { keys, pullMs: clock.monotonicMs() - startedAtMs };
      }, signal);
      const image = await runtime.image(reference.text);
      if (image === undefined) {
        throw new Error(`the engine does not have image "${name}" after pulling it`);
      }
      const presentIds = async () => (await runtime.images()).map(({ id }) => id);
      await this.#options.keys.recordPull(recordKey(image, reference), keys, presentIds);
      this.#failures.delete(key);
      const total = formatDuration(Math.round(clock.monotonicMs() - askedAtMs));
      const text = `Successfully pulled image "${name}" in ${formatDuration(Math.round(pullMs))} (${total} including waiting). Image size: ${image.sizeBytes} bytes.`;
      this.#recordEvent(pod, request, 'Normal', 'Pulled', text);
      return { kind: 'present', image, reference: reference.text };
    } catch (error) {
      signal.throwIfAborted();
      const outcome = this.#failed(pod, request, key, error);
      if (missingSecrets.length > 0) {
        const text = `Unable to retrieve some image pull secrets (${missingSecrets.join(', ')}); attempting to pull the image may not succeed.`;
        this.#options.events.pod(pod, 'Warning', 'FailedToRetrieveImagePullSecret', text);
      }
      await this.#advise(pod, request, reference);
      return outcome;
    }
  }

  /** Records advice as an event of its own, so that upstream's reasons and messages stay as they are. */
  async #advise(pod: BoundPod, request: ImageRequest, reference: ImageReference): Promise<void> {
    const { runtime, suggestsLoad: canLoad = false } = this.#options;
    const onNode = await runtime
      .image(reference.text)
      .then(async (image) => {
        if (image === undefined) {
          return 'absent';
        }
        return (await this.#mayUse(pod, image, reference)) ? 'usable' : 'forbidden';
      })
      // The engine or the API is down, which the failed pull has reported.
      .catch(() => undefined);
    if (onNode === undefined) {
      return;
    }
    const policy = pullPolicy(request.image, request.pullPolicy);
    const policyField = request.container === undefined ? 'pullPolicy' : 'imagePullPolicy';
    const advice = imageAdvice({ reference, policy, policyField, onNode, canLoad });
    if (advice !== undefined) {
      this.#recordEvent(pod, request, 'Warning', 'LocalImage', advice);
    }
  }

  #failed(pod: BoundPod, request: ImageRequest, key: string, error: unknown): ImageOutcome {
    const { clock } = this.#options;
    const nowMs = clock.now();
    const previous = this.#failures.get(key);
    const text = messageOf(error);
    const message = `failed to pull image "${request.image}": ${text}`;
    const entry = nextBackoff(previous?.entry, nowMs, nowMs);
    setNewest(this.#failures, key, { entry, failedAtMs: nowMs, message }, ENTRIES_MAX);
    this.#options.logger?.warn({ err: text, image: request.image }, 'Failed to pull image');
    this.#recordEvent(pod, request, 'Warning', 'Failed', `Failed to pull image "${request.image}": ${text}`);
    return { kind: 'failed', failure: { reason: 'ErrImagePull', message } };
  }

  #recordEvent(pod: BoundPod, { container }: ImageRequest, type: EventType, reason: string, message: string): void {
    const { events } = this.#options;
    if (container === undefined) {
      events.pod(pod, type, reason, message);
    } else {
      events.container(pod, container, type, reason, message);
    }
  }

  /**
   * The credentials of the pod's pull secrets that match the image, in the order in which they are tried, and the names
   * of the secrets that are missing.
   */
  async #credentials(
    pod: BoundPod,
    reference: ImageReference,
  ): Promise<{ readonly credentials: readonly Credentials[]; readonly missing: readonly string[] }> {
    const names = (pod.spec?.imagePullSecrets ?? []).map((secret) => secret.name ?? '').filter((name) => name !== '');
    if (names.length === 0) {
      return { credentials: [], missing: [] };
    }
    const { namespace } = pod.metadata;
    const fromMs = this.#options.clock.monotonicMs();
    const secrets = await Promise.all(names.map((name) => this.#options.references.secret(namespace, name, fromMs)));
    const missing = names.filter((_, index) => secrets[index] === undefined);
    for (const secret of missing) {
      const fields = { pod: objectKey(pod), secret, err: `secret "${secret}" not found` };
      this.#options.logger?.info(fields, 'Unable to retrieve pull secret, the image pull may not succeed.');
    }
    const all = secrets.flatMap((secret, index) => {
      if (secret === undefined) {
        return [];
      }
      const { credentials, isMalformed } = credentialsIn(dockerConfigOf(secret) ?? '');
      if (isMalformed) {
        const text = `Image pull secret "${names[index]}" is not a valid Docker configuration; attempting to pull the image may not succeed.`;
        this.#options.events.pod(pod, 'Warning', 'FailedToRetrieveImagePullSecret', text);
      }
      return credentials.map((credential) => ({ ...credential, secret }));
    });
    const credentials = lookUp(all, reference).map((found) => ({
      auth: authOf(found, reference),
      keys: accessKeys(found.secret, found),
    }));
    return { credentials, missing };
  }
}

function authOf({ username, password }: PullCredential, reference: ImageReference): RegistryAuth {
  return { username, password, serveraddress: serverAddress(reference) };
}

/**
 * Tries each credential in order. Pulls anonymously only if none matches.
 * @returns the keys of the credential that worked
 * @throws Error with the reasons of all attempts
 */
async function pullWithAny(
  candidates: readonly Credentials[],
  signal: AbortSignal,
  pull: (auth: RegistryAuth | undefined) => Promise<void>,
): Promise<readonly string[]> {
  const reasons = new Set<string>();
  for (const candidate of candidates.length === 0 ? [undefined] : candidates) {
    try {
      await pull(candidate?.auth);
      return candidate?.keys ?? [];
    } catch (error) {
      signal.throwIfAborted();
      reasons.add(messageOf(error));
    }
  }
  const text = [...reasons].join(', ');
  throw new Error(reasons.size > 1 ? `[${text}]` : text);
}

/** Records are keyed by image ID and repository, since the same image may be public in another repository. */
const recordKey = ({ id }: ImageInfo, { registry, repository }: ImageReference): string =>
  `${id} ${registry}/${repository}`;
