// Upstream: k8s.io/apiserver/pkg/admission/plugin/webhook/mutating/dispatcher.go.
import { type ApiObject, internalError, jsonKind } from '@wherry/api';
import { isList, type Json, jsonSyntaxProblem, parseJson } from '@wherry/formats';
import type { Round } from '../chain.ts';
import type { AdmissionRequest } from '../matching/admission-request.ts';
import type { Reinvocation } from '../matching/reinvocation.ts';
import { VersionedObject, versionedOld } from '../matching/versioned-object.ts';
import { applyWebhookPatch } from './apply-patch.ts';
import type { MatchedWebhook } from './configurations.ts';
import type { ObjectTexts } from './review.ts';
import type { WebhookSelection } from './selection.ts';
import type { WebhookResult } from './verify-response.ts';
import { CallFailure, type WebhookCaller } from './webhook-caller.ts';

export interface MutatingRoundOptions {
  readonly request: AdmissionRequest;
  readonly round: Round;
  readonly reinvocation: Reinvocation;
  readonly selection: WebhookSelection;
  readonly caller: WebhookCaller;
}

/** One round of mutating webhooks; each sees the result of those before it. */
export class MutatingRound {
  readonly #options: MutatingRoundOptions;

  constructor(options: MutatingRoundOptions) {
    this.#options = options;
  }

  /** @returns the mutated object, or the same one if nothing changed */
  async run(matched: readonly MatchedWebhook[], object: ApiObject | undefined): Promise<ApiObject | undefined> {
    const { request, round, reinvocation, selection } = this.#options;
    const old = versionedOld(request);
    let current = object;
    let versioned = new VersionedObject(request, current);
    for (const match of matched) {
      const { id, webhook } = match.hook;
      if (round === 'second' && !reinvocation.isDue(id)) continue;
      if (!(await selection.shouldCall('admit', match, { request, object: current, next: versioned, old }))) continue;
      const texts = { object: await versioned.text(match.target), old: await old.text(match.target) };
      const next = await this.#call(match, texts, current);
      reinvocation.invoked(id, next !== current, webhook.reinvocationPolicy === 'IfNeeded');
      if (next === current) continue;
      current = next;
      versioned = new VersionedObject(request, current);
    }
    return current;
  }

  async #call(
    matched: MatchedWebhook,
    texts: ObjectTexts,
    object: ApiObject | undefined,
  ): Promise<ApiObject | undefined> {
    const { request, round, caller } = this.#options;
    const { hook, target } = matched;
    const auditKey = `round_${round === 'first' ? 0 : 1}_index_${hook.index}`;
    const source = { configuration: hook.configuration, webhook: hook.webhook.name };
    const annotate = (prefix: string, value: object, level?: 'Request') =>
      request.context.trail?.annotate(`${prefix}.webhook.admission.k8s.io/${auditKey}`, JSON.stringify(value), level);
    let mutated = false;
    try {
      const next = await caller.call({ type: 'admit', matched, request, texts, auditKey }, async (outcome) => {
        const patch = patchOf(outcome, hook.webhook.name, object);
        if (patch === undefined || object === undefined) return object;
        const result = await applyWebhookPatch(patch, target, request, texts.object, object);
        mutated = result !== object;
        annotate('patch', { ...source, patch, patchType: 'JSONPatch' }, 'Request');
        return result;
      });
      return next ?? object;
    } finally {
      annotate('mutation', { ...source, mutated });
    }
  }
}

/** The patch operations; undefined when there are none. @throws StatusError InternalError, CallFailure */
function patchOf(
  { patch, patchType }: WebhookResult,
  webhook: string,
  object: ApiObject | undefined,
): Json | undefined {
  if (patch === '') return undefined;
  const operations = parsePatch(patch, webhook);
  if (operations.length === 0) return undefined;
  const quotedName = JSON.stringify(webhook);
  if (object === undefined) {
    throw internalError(
      `admission webhook ${quotedName} attempted to modify the object, which is not supported for this operation`,
    );
  }
  if (patchType !== 'JSONPatch') {
    throw new CallFailure(webhook, `unsupported patch type ${JSON.stringify(patchType)}`, 400);
  }
  return operations;
}

function parsePatch(patch: string, webhook: string): readonly Json[] {
  const undecodable = (reason: string, cause?: unknown) =>
    new CallFailure(webhook, `received undecodable patch in webhook response: ${reason}`, 503, { cause });
  let value: Json;
  try {
    value = parseJson(patch) as Json;
  } catch (cause) {
    throw undecodable(jsonSyntaxProblem(patch) ?? String(cause), cause);
  }
  if (isList(value)) return value;
  throw undecodable(`json: cannot unmarshal ${jsonKind(value)} into Go value of type jsonpatch.Patch`);
}
