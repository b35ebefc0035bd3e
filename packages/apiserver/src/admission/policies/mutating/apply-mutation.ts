// Evaluates one mutation of a policy and applies the result to the object.
import type { ApiObject } from '@wherry/api';
import { applyJsonPatch, FailedTest, PatchError } from '@wherry/api';
import { Misnamed, NotJson, OutOfBudget, run, toJson, type Value, type Variables } from '@wherry/cel';
import { type Json, jsonEqual, parseJson } from '@wherry/formats';
import { type Authorizer, retryUntilWebhooksAnswer } from '../../../auth/authorizer.ts';
import { atomicParts } from '../../../managedfields/atomic-parts.ts';
import { mergeObjects } from '../../../managedfields/merge.ts';
import { shapeOfKind } from '../../../managedfields/shape.ts';
import { problemsOf } from '../../../managedfields/validate.ts';
import type { Fields } from '../../../managedfields/values.ts';
import type { TargetVersion } from '../../matching/admission-request.ts';
import { decodeMutated, expectedKindOf } from '../../matching/decode-mutated.ts';
import type { Subject } from '../../matching/versioned-object.ts';
import { withBudget } from '../evaluation.ts';
import type { CompiledMutation, MutatingPolicy } from './compiled.ts';

/** A mutation could not be evaluated or applied; the policy's failurePolicy decides what follows. */
export class MutationFailure extends Error {
  override readonly name = 'MutationFailure';
}

/**
 * @returns the same object when nothing changes
 * @throws MutationFailure
 * @throws StatusError when the result is not a valid object of the kind
 */
export async function applyMutation(
  policy: MutatingPolicy,
  mutation: CompiledMutation,
  variables: Variables,
  subject: Subject,
  target: TargetVersion,
  authorizer: Authorizer,
): Promise<ApiObject> {
  const text = await subject.next.text(target);
  const object = subject.object as ApiObject;
  const patchValue = await retryUntilWebhooksAnswer(authorizer, () => evaluate(policy, mutation, variables));
  const before = parseJson(text) as Json;
  const after = mutation.type === 'JSONPatch' ? patchedBy(patchValue, before) : mergedWith(patchValue, before, target);
  if (jsonEqual(before, after)) {
    return object;
  }
  // Unknown fields of a custom resource are pruned, as in any write.
  return decodeMutated(
    after,
    target,
    subject.request,
    object,
    target.served.custom === undefined ? 'Strict' : 'Ignore',
  );
}

/** @throws MutationFailure */
function evaluate(policy: MutatingPolicy, mutation: CompiledMutation, variables: Variables): Json {
  try {
    const result = withBudget(policy, variables, (all, budget) => run(mutation, all, budget));
    if ('failure' in result) {
      throw new MutationFailure(result.failure);
    }
    return json(result.value);
  } catch (error) {
    throw error instanceof OutOfBudget ? new MutationFailure(error.message, { cause: error }) : error;
  }
}

function json(value: Value): Json {
  try {
    return toJson(value) as Json;
  } catch (error) {
    if (!(error instanceof NotJson)) {
      throw error;
    }
    const problem =
      error instanceof Misnamed
        ? 'type mismatch'
        : 'JSONPath valueExpression evaluated to a type that could not marshal to JSON';
    throw new MutationFailure(`${problem}: ${error.message}`, { cause: error });
  }
}

/** A failed `test` operation is not an error: it skips the mutation. */
function patchedBy(operations: Json, document: Json): Json {
  const patch = (operations as readonly object[]).map((operation) => ({ op: '', path: '', ...operation }));
  try {
    return applyJsonPatch(document, patch);
  } catch (error) {
    if (error instanceof FailedTest) {
      return document;
    }
    throw error instanceof PatchError ? new MutationFailure(`JSON Patch: ${error.message}`, { cause: error }) : error;
  }
}

/** Merges like server-side apply, but without recording a field manager. */
function mergedWith(patchValue: Json, document: Json, target: TargetVersion): Json {
  const expected = expectedKindOf(target);
  if (expected === undefined) {
    throw new MutationFailure(`Resource kind ${target.kind.kind} not found`);
  }
  const shape = shapeOfKind(expected.node);
  const live = document as Fields;
  const config: Fields = { ...(patchValue as Fields), apiVersion: live['apiVersion'], kind: live['kind'] };
  const problems = problemsOf(shape, config);
  if (problems !== undefined) {
    throw applyFailure(`failed to convert patch object to typed object: ${problems}`);
  }
  const atomic = atomicParts(shape, config);
  if (atomic.length > 0) {
    const problem = 'may not mutate atomic arrays, maps or structs';
    throw applyFailure(`invalid ApplyConfiguration: ${problem}: ${atomic.join(', ')}`);
  }
  return mergeObjects(shape, live, config) as Json;
}

const applyFailure = (reason: string): MutationFailure => new MutationFailure(`error applying patch: ${reason}`);
