// Brings a container's image to the node, as its pull policy says. Failures come back as the reasons that upstream
// shows; each pod and image has a back-off of its own.

import type { Pod } from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import { formatDuration } from '@wherry/formats';
import type { References } from '../apiclient/object-cache.ts';
import type { EventType, PodEvents } from '../apiclient/pod-events.ts';
import { Gate } from '../concurrency/semaphore.ts';
import { type BackoffEntry, backoffLeftMs, nextBackoff } from '../runtime/plan/backoff.ts';
import type { StartFailure } from '../runtime/plan/runtime-state.ts';
import type { ImageFacts, PodIdentity, RegistryAuth, Runtime } from '../runtime/runtime.ts';
import { type ImageReference, imageNameProblem, parseImageReference, pullPolicy } from './plan/image-reference.ts';
import { credentialsIn, lookUp, serverAddress } from './plan/keyring.ts';
import { type ImageKeys, keysOf } from './pull-records.ts';

/** An image that something of a pod needs. */
export interface ImageWish {
  readonly image: string;
  readonly pullPolicy: string | undefined;
  /** undefined: a volume of the pod wants it. */
  readonly container: string | undefined;
  /** It has been there for this very container: that may start again also while nobody can tell of pull secrets. */
  readonly hasRun?: boolean;
}

export type ImageOutcome =
  | { readonly kind: 'present'; readonly image: ImageFacts; readonly reference: string }
  | { readonly kind: 'failed'; readonly failure: StartFailure; readonly retryAfterMs: number };

interface Credentials {
  readonly auth: RegistryAuth;
  readonly keys: readonly string[];
}

export interface ImagePullerOptions {
  readonly runtime: Runtime;
  readonly keys: ImageKeys;
  readonly references: References;
  readonly events: PodEvents;
  readonly clock: Clock;
}

/** Pulls at once; more would only share the same line. */
const pullsMax = 4;
/** The failure itself is shown so long before the back-off takes its place, however often the pod is looked at. */
const failureShownMs = 2_000;
/** How often a node looks again for an image that it may not pull. */
const neverPullRetryMs = 10_000;
const entriesMax = 2_000;

export class ImagePuller {
  readonly #options: ImagePullerOptions;
  readonly #gate = new Gate(pullsMax);
  readonly #failures = new Map<
    string,
    { readonly entry: BackoffEntry; readonly failedAtMs: number; readonly message: string }
  >();

  constructor(options: ImagePullerOptions) {
    this.#options = options;
  }

  async ensure(pod: Pod, wish: ImageWish, signal: AbortSignal): Promise<ImageOutcome> {
    const { runtime } = this.#options;
    const { image: name } = wish;
    const reference = parseImageReference(name);
    if (reference === undefined) {
      const message = `Failed to apply default image tag "${name}": couldn't parse image name "${name}": ${imageNameProblem(name)}`;
      this.#tell(pod, wish, 'Warning', 'InspectFailed', message);
      return { kind: 'failed', failure: { reason: 'InvalidImageName', message }, retryAfterMs: neverPullRetryMs };
    }
    const policy = pullPolicy(name, wish.pullPolicy);
    const present = policy === 'Always' ? undefined : await runtime.image(reference.text);
    if (present !== undefined && (wish.hasRun === true || (await this.#mayUse(pod, present, reference)))) {
      const words = `Container image "${name}" already present on machine and can be accessed by the pod`;
      this.#tell(pod, wish, 'Normal', 'Pulled', words);
      return { kind: 'present', image: present, reference: reference.text };
    }
    if (policy === 'Never') {
      const message = `Container image "${name}" is not present with pull policy of Never`;
      this.#tell(pod, wish, 'Warning', 'ErrImageNeverPull', message);
      return { kind: 'failed', failure: { reason: 'ErrImageNeverPull', message }, retryAfterMs: neverPullRetryMs };
    }
    return this.#pull(pod, wish, reference, signal);
  }

  #mayUse(pod: Pod, image: ImageFacts, reference: ImageReference): Promise<boolean> {
    return this.#options.keys.opens(placeOf(image, reference), async () =>
      (await this.#credentials(pod, reference)).flatMap(({ keys }) => keys),
    );
  }

  async #pull(pod: Pod, wish: ImageWish, reference: ImageReference, signal: AbortSignal): Promise<ImageOutcome> {
    const { runtime, clock } = this.#options;
    const { image: name, container } = wish;
    const key = `${pod.metadata?.uid ?? ''} ${reference.text}`;
    const failed = this.#failures.get(key);
    const leftMs = failed === undefined ? 0 : backoffLeftMs(failed.entry, failed.failedAtMs, clock.now());
    const shownMs = failed === undefined ? 0 : failureShownMs - (clock.now() - failed.failedAtMs);
    if (failed !== undefined && shownMs > 0) {
      return { kind: 'failed', failure: { reason: 'ErrImagePull', message: failed.message }, retryAfterMs: shownMs };
    }
    if (failed !== undefined && leftMs > 0) {
      this.#tell(pod, wish, 'Normal', 'BackOff', `Back-off pulling image "${name}"`);
      const message = `Back-off pulling image "${name}": ErrImagePull: ${failed.message}`;
      return { kind: 'failed', failure: { reason: 'ImagePullBackOff', message }, retryAfterMs: leftMs };
    }
    this.#tell(pod, wish, 'Normal', 'Pulling', `Pulling image "${name}"`);
    const askedAtMs = clock.monotonicMs();
    try {
      const candidates = await this.#credentials(pod, reference);
      const { keys, pullMs } = await this.#gate.run(async () => {
        const startedAtMs = clock.monotonicMs();
        const keys = await pullWithAny(candidates, signal, (auth) =>
          runtime.pullImage(reference.text, auth, signal, { pod: identityOf(pod), container }),
        );
        return { keys, pullMs: clock.monotonicMs() - startedAtMs };
      }, signal);
      const image = await runtime.image(reference.text);
      if (image === undefined) throw new Error(`the engine does not have image "${name}" after pulling it`);
      await this.#options.keys.pulled(placeOf(image, reference), keys);
      this.#failures.delete(key);
      const total = formatDuration(Math.round(clock.monotonicMs() - askedAtMs));
      const words = `Successfully pulled image "${name}" in ${formatDuration(Math.round(pullMs))} (${total} including waiting). Image size: ${image.sizeBytes} bytes.`;
      this.#tell(pod, wish, 'Normal', 'Pulled', words);
      return { kind: 'present', image, reference: reference.text };
    } catch (error) {
      signal.throwIfAborted();
      return this.#failed(pod, wish, key, error);
    }
  }

  #failed(pod: Pod, wish: ImageWish, key: string, error: unknown): ImageOutcome {
    const { clock } = this.#options;
    const nowMs = clock.now();
    const previous = this.#failures.get(key);
    const words = error instanceof Error ? error.message : String(error);
    const message = `failed to pull image "${wish.image}": ${words}`;
    const entry = nextBackoff(previous?.entry, nowMs, nowMs);
    this.#failures.delete(key);
    this.#failures.set(key, { entry, failedAtMs: nowMs, message });
    const oldest = this.#failures.keys().next().value;
    if (this.#failures.size > entriesMax && oldest !== undefined) this.#failures.delete(oldest);
    this.#tell(pod, wish, 'Warning', 'Failed', `Failed to pull image "${wish.image}": ${words}`);
    return { kind: 'failed', failure: { reason: 'ErrImagePull', message }, retryAfterMs: failureShownMs };
  }

  #tell(pod: Pod, { container }: ImageWish, type: EventType, reason: string, message: string): void {
    const { events } = this.#options;
    if (container === undefined) events.pod(pod, type, reason, message);
    else events.container(pod, container, type, reason, message);
  }

  /** Credentials of the pod's pull secrets that match the image, in the order in which they are tried. */
  async #credentials(pod: Pod, reference: ImageReference): Promise<readonly Credentials[]> {
    const names = (pod.spec?.imagePullSecrets ?? []).map((secret) => secret.name ?? '').filter((name) => name !== '');
    if (names.length === 0) return [];
    const namespace = pod.metadata?.namespace ?? 'default';
    const fromMs = this.#options.clock.monotonicMs();
    const secrets = await Promise.all(names.map((name) => this.#options.references.secret(namespace, name, fromMs)));
    const missing = names.filter((_, index) => secrets[index] === undefined);
    if (missing.length > 0) {
      const words = `Unable to retrieve some image pull secrets (${missing.join(', ')}); attempting to pull the image may not succeed.`;
      this.#options.events.pod(pod, 'Warning', 'FailedToRetrieveImagePullSecret', words);
    }
    const all = secrets.flatMap((secret, index) => {
      const encoded = secret?.data?.['.dockerconfigjson'] ?? secret?.data?.['.dockercfg'];
      if (secret === undefined || encoded === undefined) return [];
      const { credentials, isMalformed } = credentialsIn(encoded);
      if (isMalformed) {
        const words = `Image pull secret "${names[index]}" is no valid Docker configuration; attempting to pull the image may not succeed.`;
        this.#options.events.pod(pod, 'Warning', 'FailedToRetrieveImagePullSecret', words);
      }
      return credentials.map((credential) => ({ ...credential, secret }));
    });
    return lookUp(all, reference).map((found) => ({
      auth: { username: found.username, password: found.password, serveraddress: serverAddress(reference) },
      keys: keysOf(found.secret, found),
    }));
  }
}

/**
 * Tries each credential in turn, as upstream; pulls without only where none matches.
 * @returns the keys of the one that worked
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
      reasons.add(error instanceof Error ? error.message : String(error));
    }
  }
  const text = [...reasons].join(', ');
  throw new Error(reasons.size > 1 ? `[${text}]` : text);
}

/** Images are known by what they are and where they come from: the same layers may be public elsewhere. */
const placeOf = ({ id }: ImageFacts, { registry, repository }: ImageReference): string =>
  `${id} ${registry}/${repository}`;

function identityOf(pod: Pod): PodIdentity {
  const { uid = '', name = '', namespace = '' } = pod.metadata ?? {};
  return { uid, name, namespace };
}
