// The mutating admission webhook for pods and VerticalPodAutoscalers.

import type { IncomingMessage, RequestListener } from 'node:http';
import type { ApiObject, LimitRange, Pod, Stored } from '@wherry/api';
import type { ApiClient, Informer } from '@wherry/client';
import type { Logger } from '@wherry/daemon';
import { admissionPatches, type JsonPatch } from './admission/pod-patches.ts';
import { validateAutoscaler } from './admission/validation.ts';
import type { VerticalPodAutoscaler } from './api/types.ts';
import { Owners } from './owners.ts';
import { mergeLimitRanges } from './recommendation/limits.ts';
import { updateModeOf } from './recommendation/policy.ts';
import { controllingAutoscaler } from './recommendation/target.ts';

export interface WebhookOptions {
  readonly client: ApiClient;
  readonly autoscalers: Informer<Stored<VerticalPodAutoscaler>>;
  readonly ranges: Informer<LimitRange>;
  readonly logger: Logger;
  /** Aborts the API requests that a review makes. */
  readonly signal: AbortSignal;
}

interface Review {
  readonly apiVersion: string;
  readonly kind: string;
  readonly request: {
    readonly uid: string;
    readonly operation: string;
    readonly namespace?: string;
    readonly resource: { readonly group: string; readonly resource: string };
    readonly object: ApiObject;
  };
}

interface ReviewResult {
  readonly problem?: string | undefined;
  readonly patches?: readonly JsonPatch[];
}

/** Enough for an AdmissionReview with an object and an oldObject of maximum size. */
const BODY_BYTES_MAX = 8 * 1024 * 1024;

export function webhookListener(options: WebhookOptions): RequestListener {
  return (incoming, response) => {
    handleReview(options, incoming).then(
      (review) => response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(review)),
      (error: unknown) => {
        // With failurePolicy Ignore, the API server admits the object unchanged.
        options.logger.warn({ err: error }, 'cannot handle an admission review');
        response.writeHead(500, { 'content-type': 'text/plain' }).end(String(error));
      },
    );
  };
}

async function handleReview(options: WebhookOptions, incoming: IncomingMessage): Promise<object> {
  const { apiVersion, kind, request } = JSON.parse(await readText(incoming)) as Review;
  const { problem, patches = [] } =
    request.resource.resource === 'pods' ? await reviewPod(options, request) : reviewAutoscaler(request);
  const response = {
    uid: request.uid,
    allowed: problem === undefined,
    ...(problem !== undefined && { status: { status: 'Failure', message: problem } }),
    ...(patches.length > 0 && {
      patchType: 'JSONPatch',
      patch: Buffer.from(JSON.stringify(patches)).toString('base64'),
    }),
  };
  return { apiVersion, kind, response };
}

async function reviewPod(
  options: WebhookOptions,
  { object, namespace = '' }: Review['request'],
): Promise<ReviewResult> {
  const { client, autoscalers, ranges, signal } = options;
  const inNamespace = ({ metadata }: ApiObject) => metadata?.namespace === namespace;
  const active = autoscalers.list().filter((candidate) => inNamespace(candidate) && updateModeOf(candidate) !== 'Off');
  if (active.length === 0) {
    return {};
  }
  const pod = object as Pod;
  const target = await new Owners(client, signal).targetOf(pod, namespace);
  const autoscaler = target && controllingAutoscaler(active, target);
  if (!autoscaler) {
    return {};
  }
  return { patches: admissionPatches(pod, autoscaler, mergeLimitRanges(ranges.list().filter(inNamespace))) };
}

function reviewAutoscaler({ object, operation }: Review['request']): ReviewResult {
  const autoscaler = object as VerticalPodAutoscaler;
  const problem = validateAutoscaler(autoscaler, operation === 'CREATE');
  if (problem !== undefined || autoscaler.spec?.updatePolicy !== undefined) {
    return { problem };
  }
  return { patches: [{ op: 'add', path: '/spec/updatePolicy', value: { updateMode: 'Recreate' } }] };
}

async function readText(incoming: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of incoming as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > BODY_BYTES_MAX) {
      throw new Error(`A review is larger than ${BODY_BYTES_MAX} bytes`);
    }
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString('utf8');
}
