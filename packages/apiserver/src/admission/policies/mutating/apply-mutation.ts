// What the expression of a mutation has made, laid over the object.
import type { ApiObject } from '@wherry/api';
import { Misnamed, NotJson, OutOfBudget, run, toJson, type Value, type Variables } from '@wherry/cel';
import { type Json, jsonEqual, parseJson } from '@wherry/formats';
import { atomicParts } from '../../../managedfields/atomic-parts.ts';
import { mergeObjects } from '../../../managedfields/merge.ts';
import { shapeOfKind } from '../../../managedfields/shape.ts';
import { problemsOf } from '../../../managedfields/validate.ts';
import type { Bag } from '../../../managedfields/values.ts';
import { applyJsonPatch, FailedTest } from '../../../patch/json-patch.ts';
import { PatchError } from '../../../patch/patch-error.ts';
import type { Asked, Telling } from '../../matching/admission-request.ts';
import { expectedIn, replaced } from '../../matching/decode-mutated.ts';
import { withBudget } from '../evaluation.ts';
import type { CompiledMutation, MutatingPolicy } from './compiled.ts';

/** A mutation that cannot be done: the policy's failurePolicy decides what follows. */
export class MutationFailure extends Error {
  override readonly name = 'MutationFailure';
}

/** An object on its way, as plugins and as the policy see it. */
export interface Seen {
  readonly asked: Asked;
  readonly telling: Telling;
  readonly object: ApiObject;
  readonly text: string;
}

/**
 * @returns the same object when nothing changes
 * @throws MutationFailure
 * @throws StatusError when no object of the kind comes out
 */
export async function mutated(
  policy: MutatingPolicy,
  mutation: CompiledMutation,
  variables: Variables,
  { asked, telling, object, text }: Seen,
): Promise<ApiObject> {
  const made = evaluate(policy, mutation, variables);
  const before = parseJson(text) as Json;
  const after = mutation.type === 'JSONPatch' ? patchedBy(made, before) : mergedWith(made, before, telling);
  if (jsonEqual(before, after)) return object;
  // What a custom kind does not know is left out, as always.
  return replaced(after, telling, asked, object, telling.served.custom === undefined ? 'Strict' : 'Ignore');
}

/** @throws MutationFailure */
function evaluate(policy: MutatingPolicy, mutation: CompiledMutation, variables: Variables): Json {
  try {
    const result = withBudget(policy, variables, (all, budget) => run(mutation, all, budget));
    if ('failure' in result) throw new MutationFailure(result.failure);
    return json(result.value);
  } catch (error) {
    throw error instanceof OutOfBudget ? new MutationFailure(error.message, { cause: error }) : error;
  }
}

function json(value: Value): Json {
  try {
    return toJson(value) as Json;
  } catch (error) {
    if (!(error instanceof NotJson)) throw error;
    const what =
      error instanceof Misnamed
        ? 'type mismatch'
        : 'JSONPath valueExpression evaluated to a type that could not marshal to JSON';
    throw new MutationFailure(`${what}: ${error.message}`, { cause: error });
  }
}

/** An operation `test` that fails is no mistake: it says that there is nothing to do. */
function patchedBy(operations: Json, document: Json): Json {
  const patch = (operations as readonly object[]).map((operation) => ({ op: '', path: '', ...operation }));
  try {
    return applyJsonPatch(document, patch);
  } catch (error) {
    if (error instanceof FailedTest) return document;
    throw error instanceof PatchError ? new MutationFailure(`JSON Patch: ${error.message}`, { cause: error }) : error;
  }
}

/** Like server-side apply, but nobody comes to own the fields. */
function mergedWith(made: Json, document: Json, telling: Telling): Json {
  const expected = expectedIn(telling);
  if (expected === undefined) throw new MutationFailure(`Resource kind ${telling.kind.kind} not found`);
  const shape = shapeOfKind(expected.node);
  const live = document as Bag;
  const config: Bag = { ...(made as Bag), apiVersion: live['apiVersion'], kind: live['kind'] };
  const problems = problemsOf(shape, config);
  if (problems !== undefined) throw refused(`failed to convert patch object to typed object: ${problems}`);
  const atomic = atomicParts(shape, config);
  if (atomic.length > 0) {
    const what = 'may not mutate atomic arrays, maps or structs';
    throw refused(`invalid ApplyConfiguration: ${what}: ${atomic.join(', ')}`);
  }
  return mergeObjects(shape, live, config) as Json;
}

const refused = (why: string): MutationFailure => new MutationFailure(`error applying patch: ${why}`);
