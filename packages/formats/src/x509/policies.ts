// Certificate policies (RFC 5280, sections 4.2.1.4 and 6.1). Kubernetes asks for no policy, so they refuse a chain only
// when one of its CAs requires an explicit policy and none is left.
// Upstream: Go's crypto/x509, policiesValid.
import { DerReader, hex, x509Error } from './der-reader.ts';
import { Tag } from './der-writer.ts';

/** Policies are object identifiers in hexadecimal, since their arcs may have any size. The limits count certificates. */
export interface Policies {
  readonly identifiers: readonly string[];
  readonly mappings: readonly (readonly [issuers: string, subjects: string])[];
  readonly requireExplicit: number;
  readonly inhibitMapping: number;
  readonly inhibitAny: number;
}

/** The identifier of anyPolicy, 2.5.29.32.0. */
const ANY = '551d2000';

/** Arcs in base 128, each without a leading zero, and with the top bit set in all its bytes but the last. */
const WELL_FORMED = /^((?!80)([89a-f].)*[0-7].)+$/;

type Extension = Uint8Array | undefined;

export function parsePolicies(
  policies: Extension,
  mappings: Extension,
  constraints: Extension,
  inhibitAny: Extension,
): Policies {
  const identifier = (reader: DerReader): string => hex(reader.read(Tag.objectIdentifier).contents);
  const entries = (der: Extension, problem: string) =>
    der ? new DerReader(der, problem).enter().all((list) => list.enter()) : [];
  const identifiers = entries(policies, 'invalid certificate policies').map(identifier);
  if (new Set(identifiers).size < identifiers.length || !identifiers.every((each) => WELL_FORMED.test(each))) {
    throw x509Error('invalid certificate policies');
  }
  const limits = constraints && new DerReader(constraints, 'invalid policy constraints extension').enter();
  const count = (value: bigint): number => (value >= 0n ? Number(value) : Infinity);
  const limit = (tag: number): number => (limits?.has(tag) ? count(limits.integer(undefined, tag)) : Infinity);
  const anyLimit = inhibitAny && new DerReader(inhibitAny, 'invalid inhibit any policy extension');
  return {
    identifiers,
    mappings: entries(mappings, 'invalid policy mappings extension').map((pair) => [
      identifier(pair),
      identifier(pair),
    ]),
    requireExplicit: limit(Tag.implicit),
    inhibitMapping: limit(Tag.implicit + 1),
    inhibitAny: anyLimit === undefined ? Infinity : count(anyLimit.integer()),
  };
}

/** @param chain from the leaf to the root */
export function arePoliciesValid(
  chain: readonly { readonly policies: Policies; readonly isSelfIssued: boolean }[],
): boolean {
  // The RFC's counters explicit_policy, policy_mapping and inhibit_anyPolicy: how many more certificates may follow
  // before a policy is required, before mappings are ignored, and before anyPolicy is ignored.
  let explicit = Infinity;
  let mapping = Infinity;
  let any = Infinity;
  // The policies that the next certificate may name: the last level of the RFC's tree.
  let expected: ReadonlySet<string> = new Set([ANY]);
  // A certificate without policies ends the tree, and the mappings below it are not read.
  let hasTree = true;
  // The root's own policies do not count. The leaf has the depth 0.
  const downToLeaf = [...chain.slice(0, -1).entries()].reverse();
  for (const [depth, { policies, isSelfIssued }] of downToLeaf) {
    const { identifiers, mappings } = policies;
    const mayBeAny = identifiers.includes(ANY) && (any > 0 || (depth > 0 && isSelfIssued));
    const named = identifiers.filter((policy) => policy !== ANY && (expected.has(policy) || expected.has(ANY)));
    const valid = new Set([...named, ...(mayBeAny ? expected : [])]);
    if (depth === 0) {
      return valid.size > 0 || (explicit > 1 && policies.requireExplicit > 0);
    }
    hasTree &&= identifiers.length > 0;
    if (hasTree && mapping > 0 && mappings.flat().includes(ANY)) {
      return false;
    }
    const mapped = mapping > 0 ? mappings.filter(([from]) => valid.has(from) || valid.has(ANY)) : [];
    for (const [from] of mappings) {
      valid.delete(from);
    }
    expected = new Set([...valid, ...mapped.map(([, to]) => to)]);
    const step = isSelfIssued ? 0 : 1;
    explicit = Math.min(explicit - step, policies.requireExplicit);
    mapping = Math.min(mapping - step, policies.inhibitMapping);
    any = Math.min(any - step, policies.inhibitAny);
  }
  return true;
}
