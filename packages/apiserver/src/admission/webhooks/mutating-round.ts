// Upstream: k8s.io/apiserver/pkg/admission/plugin/webhook/mutating/dispatcher.go.
import { type ApiObject, applyJsonPatch, internalError, jsonKind, PatchError, quote } from '@wherry/api';
import { isList, type Json, jsonEqual, jsonSyntaxProblem, parseJson } from '@wherry/formats';
import type { Round } from '../chain.ts';
import { decodeMutated } from '../matching/decode-mutated.ts';
import type { Reinvocation } from '../matching/reinvocation.ts';
import { type Subject, subjectOf } from '../matching/versioned-object.ts';
import type { MatchedWebhook, MatchedWebhooks } from './configurations.ts';
import type { WebhookSelection } from './selection.ts';
import type { WebhookResult } from './verify-response.ts';
import { CallFailure, type WebhookCaller } from './webhook-caller.ts';

export interface MutatingRoundOptions {
  readonly round: Round;
  readonly reinvocation: Reinvocation;
  readonly selection: WebhookSelection;
  readonly caller: WebhookCaller;
}

/**
 * One round of mutating webhooks; each sees the result of those before it.
 * @returns the mutated object, or the same one if nothing changed
 */
export async function mutatingRound(
  options: MutatingRoundOptions,
  { request, matched }: MatchedWebhooks,
  object: ApiObject | undefined,
): Promise<ApiObject | undefined> {
  const { round, reinvocation, selection } = options;
  let subject = subjectOf(request, object);
  for (const match of matched) {
    const { id, webhook } = match.hook;
    if (round === 'second' && !reinvocation.isDue(id)) {
      continue;
    }
    if (!(await selection.shouldCall('admit', match, subject))) {
      continue;
    }
    const next = await mutate(options, match, subject);
    reinvocation.invoked(id, next !== subject.object, webhook.reinvocationPolicy === 'IfNeeded');
    if (next !== subject.object) {
      subject = subjectOf(request, next, subject.old);
    }
  }
  return subject.object;
}

async function mutate(
  { round, caller }: MutatingRoundOptions,
  matched: MatchedWebhook,
  subject: Subject,
): Promise<ApiObject | undefined> {
  const { request, object } = subject;
  const { hook, target } = matched;
  const texts = { object: await subject.next.text(target), old: await subject.old.text(target) };
  const auditKey = `round_${round === 'first' ? 0 : 1}_index_${hook.index}`;
  const source = { configuration: hook.configuration, webhook: hook.webhook.name };
  const annotate = (prefix: string, value: object, level?: 'Request') =>
    request.context.audit?.annotate(`${prefix}.webhook.admission.k8s.io/${auditKey}`, JSON.stringify(value), level);
  let mutated = false;
  try {
    const next = await caller.call({ type: 'admit', matched, request, texts, auditKey }, async (outcome) => {
      const patch = patchOf(outcome, hook.webhook.name, object);
      if (patch === undefined || object === undefined) {
        return object;
      }
      const before = parseJson(texts.object) as Json;
      const after = applyPatch(before, patch);
      const result = jsonEqual(before, after) ? object : await decodeMutated(after, target, request, object, 'Ignore');
      mutated = result !== object;
      annotate('patch', { ...source, patch, patchType: 'JSONPatch' }, 'Request');
      return result;
    });
    return next ?? object;
  } finally {
    annotate('mutation', { ...source, mutated });
  }
}

/** @throws StatusError InternalError */
function applyPatch(document: Json, patch: Json): Json {
  try {
    return applyJsonPatch(document, patch);
  } catch (error) {
    throw error instanceof PatchError ? internalError(error.message, { cause: error }) : error;
  }
}

/**
 * The patch operations; undefined when there are none.
 * @throws StatusError InternalError, CallFailure
 */
function patchOf(
  { patch, patchType }: WebhookResult,
  webhook: string,
  object: ApiObject | undefined,
): Json | undefined {
  if (patch === '') {
    return undefined;
  }
  const operations = parsePatch(patch, webhook);
  if (operations.length === 0) {
    return undefined;
  }
  const quotedName = quote(webhook);
  if (object === undefined) {
    throw internalError(
      `admission webhook ${quotedName} attempted to modify the object, which is not supported for this operation`,
    );
  }
  if (patchType !== 'JSONPatch') {
    throw new CallFailure(webhook, `unsupported patch type ${quote(patchType)}`, 400);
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
  if (isList(value)) {
    return value;
  }
  throw undecodable(`json: cannot unmarshal ${jsonKind(value)} into Go value of type jsonpatch.Patch`);
}
