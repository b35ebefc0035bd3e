import { type ApiObject, internalError, jsonKind } from '@wherry/api';
import { isList, type Json, jsonSyntaxProblem, parseJson } from '@wherry/formats';
import type { Look } from '../chain.ts';
import type { Asked } from '../matching/admission-request.ts';
import type { Reinvocation } from '../matching/reinvocation.ts';
import { Shown, shownOld } from '../matching/versioned-object.ts';
import { patched } from './apply-patch.ts';
import type { Concerned } from './configurations.ts';
import type { ObjectTexts } from './review.ts';
import type { WebhookSelection } from './selection.ts';
import type { Verdict } from './verify-response.ts';
import { CallFailure, type WebhookCaller } from './webhook-caller.ts';

export interface MutatingRoundOptions {
  readonly asked: Asked;
  readonly look: Look;
  readonly reinvocation: Reinvocation;
  readonly selection: WebhookSelection;
  readonly caller: WebhookCaller;
}

/** One passage of an object from webhook to webhook: each sees what those before it have made of it. */
export class MutatingRound {
  readonly #options: MutatingRoundOptions;

  constructor(options: MutatingRoundOptions) {
    this.#options = options;
  }

  /** @returns the object to go on with: the same one if nobody changed it */
  async run(concerned: readonly Concerned[], object: ApiObject | undefined): Promise<ApiObject | undefined> {
    const { asked, look, reinvocation, selection } = this.#options;
    const old = shownOld(asked);
    let current = object;
    let shown = new Shown(asked, current);
    for (const one of concerned) {
      const { id, webhook } = one.hook;
      if (look === 'second' && !reinvocation.isDue(id)) continue;
      if (!(await selection.isWanted('admit', one, { asked, object: current, next: shown, old }))) continue;
      const texts = { object: await shown.text(one.telling), old: await old.text(one.telling) };
      const next = await this.#ask(one, texts, current);
      reinvocation.asked(id, next !== current, webhook.reinvocationPolicy === 'IfNeeded');
      if (next === current) continue;
      current = next;
      shown = new Shown(asked, current);
    }
    return current;
  }

  async #ask(concerned: Concerned, texts: ObjectTexts, object: ApiObject | undefined): Promise<ApiObject | undefined> {
    const { asked, look, caller } = this.#options;
    const { hook, telling } = concerned;
    const place = `round_${look === 'first' ? 0 : 1}_index_${hook.index}`;
    const about = { configuration: hook.configuration, webhook: hook.webhook.name };
    const annotate = (prefix: string, value: object, level?: 'Request') =>
      asked.from.trail?.annotate(`${prefix}.webhook.admission.k8s.io/${place}`, JSON.stringify(value), level);
    let mutated = false;
    try {
      const next = await caller.ask({ type: 'admit', concerned, asked, texts, place }, async (verdict) => {
        const patch = patchIn(verdict, hook.webhook.name, object);
        if (patch === undefined || object === undefined) return object;
        const result = await patched(patch, telling, asked, texts.object, object);
        mutated = result !== object;
        annotate('patch', { ...about, patch, patchType: 'JSONPatch' }, 'Request');
        return result;
      });
      return next ?? object;
    } finally {
      annotate('mutation', { ...about, mutated });
    }
  }
}

/** Undefined when there is nothing to change. @throws StatusError InternalError, CallFailure */
function patchIn({ patch, patchType }: Verdict, webhook: string, object: ApiObject | undefined): Json | undefined {
  if (patch === '') return undefined;
  const operations = parsed(patch, webhook);
  if (operations.length === 0) return undefined;
  const named = JSON.stringify(webhook);
  if (object === undefined) {
    throw internalError(
      `admission webhook ${named} attempted to modify the object, which is not supported for this operation`,
    );
  }
  if (patchType !== 'JSONPatch') {
    throw new CallFailure(webhook, `unsupported patch type ${JSON.stringify(patchType)}`, 400);
  }
  return operations;
}

function parsed(patch: string, webhook: string): readonly Json[] {
  const refused = (why: string, cause?: unknown) =>
    new CallFailure(webhook, `received undecodable patch in webhook response: ${why}`, 503, { cause });
  let value: Json;
  try {
    value = parseJson(patch) as Json;
  } catch (cause) {
    throw refused(jsonSyntaxProblem(patch) ?? String(cause), cause);
  }
  if (isList(value)) return value;
  throw refused(`json: cannot unmarshal ${jsonKind(value)} into Go value of type jsonpatch.Patch`);
}
