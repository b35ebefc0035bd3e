import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { maskOf, RESYNC } from './normalise.ts';
import type { Item } from './objects.ts';
import type { Play, Scenario } from './play.ts';
import { held, released } from './scenarios/manifests.ts';
import type { Side } from './side.ts';

/** One write to an object that has settled. */
export interface Change {
  /** `Kind/name`. `Kind/prefix*` is the first such object in an order that both sides share. */
  readonly target: string;
  readonly subresource?: string;
  /** A merge patch. */
  readonly patch?: object;
  /** Deletes the target with this propagation policy. `Held` gives it a finalizer first. */
  readonly policy?: 'Background' | 'Foreground' | 'Orphan' | 'Held';
  readonly create?: Item;
  /** For an outcome that a timer delays. */
  readonly waitMs?: number;
  /** It is always undone, since what other changes do meanwhile depends on chance or on a known difference. */
  readonly isBrief?: boolean;
  /** What follows it depends on timing. It is the last of its scenario. */
  readonly isLast?: boolean;
  /** It is the only change of the scenario `changes-<fixture>-<apart>`, so no seed affects how the sides differ. */
  readonly apart?: string;
}

/** Objects that settle, and the changes to try on them. Each change must be valid for these objects as they start. */
export interface Fixture {
  /** In groups; each settles before the next is created. */
  readonly objects: readonly (readonly Item[])[];
  /** What the objects settle on, as for `Play.settle`. */
  readonly until: readonly string[];
  readonly changes: readonly Change[];
}

const CHANGES_PER_SCENARIO = 6;
/** An earlier change may have deleted the target or an object that the change names, or made this one invalid. */
const REFUSED = [403, 404, 409, 422];

/**
 * Scenarios `changes-<name>-<number>`, among which the seed divides the fixture's changes, so that a run plays each
 * once. The seed also decides which are undone before the next. A scenario ends at its first difference.
 * @param fixtureOf gets the scenario's name
 */
export function changeScenarios(name: string, fixtureOf: (name: string) => Fixture, { alone = false } = {}) {
  const all = fixtureOf(name).changes;
  const mixed = (changes: readonly Change[]) => changes.filter(({ apart }) => apart === undefined);
  const count = Math.max(Math.ceil(mixed(all).length / CHANGES_PER_SCENARIO), mixed(all).filter(isLast).length);
  const scenario = (choose: (changes: readonly Change[], seed: number) => readonly Change[]): Scenario => ({
    alone,
    events: false,
    async play(p) {
      const fixture = fixtureOf(p.name);
      for (const [index, group] of fixture.objects.entries()) {
        await p.create(...group);
        await p.settle(...(index === fixture.objects.length - 1 ? fixture.until : []));
      }
      await playChanges(p, fixture, choose(fixture.changes, p.seed));
    },
  });
  const scenarios: Record<string, Scenario> = {};
  for (let number = 0; number < count; number++) {
    scenarios[`changes-${name}-${number}`] = scenario((changes, seed) =>
      shuffled(mixed(changes), `${seed} ${name}`).filter((_, index) => index % count === number),
    );
  }
  for (const { apart } of all) {
    if (apart === undefined) {
      continue;
    }
    scenarios[`changes-${name}-${apart}`] = scenario((changes) => changes.filter((change) => change.apart === apart));
  }
  return scenarios;
}

const isLast = (change: Change): boolean => change.isLast === true;

/** Those that end a scenario come last. */
function shuffled(changes: readonly Change[], seed: string): readonly Change[] {
  const rank = (index: number) => createHash('sha256').update(`${seed} ${index}`).digest().readUInt32BE();
  return [...changes.entries()]
    .sort(([a, left], [b, right]) => Number(isLast(left)) - Number(isLast(right)) || rank(a) - rank(b))
    .map(([, change]) => change);
}

async function playChanges(p: Play, fixture: Fixture, changes: readonly Change[]): Promise<void> {
  const manifests = fixture.objects.flat();
  for (const change of changes) {
    const { target, subresource = '', patch, policy = 'created', waitMs = 0 } = change;
    const label = `${target}${subresource && `/${subresource}`} ${patch === undefined ? policy : JSON.stringify(patch)}`;
    const tolerated = change === changes[0] ? [] : REFUSED;
    const undos = await Promise.all(p.sides.map((side) => apply(p, side, change, manifests, tolerated)));
    if (undos.every((undo) => undo === undefined)) {
      continue;
    }
    await sleep(waitMs);
    if (!(await agrees(p, label, manifests)) || isLast(change)) {
      return;
    }
    // Which of several unequal pods a controller deletes is up to chance, so pods are always made equal again.
    const isBrief = change.isBrief === true || policy === 'Held' || /^Pod\/.*\*/.test(target);
    if (!isBrief && p.below(2) === 0) {
      continue;
    }
    await Promise.all(undos.map((undo) => undo?.()));
    if (!(await agrees(p, `undoing ${label}`, manifests))) {
      return;
    }
  }
}

/**
 * Upstream notices some changes only at its next resync, hours later. If the sides differ, an annotation on the
 * official side's objects stands in for that. Wherry's get none, so a change that it misses remains a difference.
 */
async function agrees(p: Play, label: string, manifests: readonly Item[]): Promise<boolean> {
  let step = await p.compare(label);
  if (step.differences.length > 0) {
    const patch = { metadata: { annotations: { [RESYNC]: `${p.steps.length}` } } };
    for (const { kind, metadata } of manifests) {
      await p.sides[0].send('PATCH', p.path(`${kind}/${metadata.name}`), patch, REFUSED);
    }
    step = { ...(await p.compare(label)), beforeResync: step.differences };
  }
  p.record(step);
  return step.differences.length === 0;
}

/** @returns how to undo the change; undefined if it was refused */
async function apply(p: Play, side: Side, change: Change, manifests: readonly Item[], tolerated: readonly number[]) {
  const { target, subresource, patch, policy, create } = change;
  if (create !== undefined) {
    await p.createOn(side, create, tolerated);
    return () => side.send('DELETE', p.path(target), { propagationPolicy: 'Background' }, REFUSED);
  }
  const path = p.path(resolved(p, side, target));
  const before = await side.send('GET', path, undefined, tolerated);
  if (before.kind === 'Status') {
    return undefined;
  }
  if (patch !== undefined) {
    const to = subresource === undefined ? path : `${path}/${subresource}`;
    const body = await p.withUids(side, patch, tolerated);
    if (body === undefined) {
      return undefined;
    }
    const answer = await side.send('PATCH', to, body, tolerated);
    return answer.kind === 'Status' ? undefined : () => side.send('PATCH', to, inverse(patch, before), REFUSED);
  }
  const finalizers = [...((before.metadata['finalizers'] as string[] | undefined) ?? []), ...held.finalizers];
  if (policy === 'Held') {
    await side.send('PATCH', path, { metadata: { finalizers } }, tolerated);
  }
  await side.send('DELETE', path, { propagationPolicy: policy === 'Held' ? 'Background' : policy }, tolerated);
  return async () => {
    if (policy === 'Held') {
      await side.send('PATCH', path, released, REFUSED);
      // A successor that came at once would compete with the garbage collector for the dependents.
      await p.compare(undefined);
    }
    const manifest = manifests.find(({ kind, metadata }) => `${kind}/${metadata.name}` === target);
    if (manifest !== undefined) {
      await p.createOn(side, manifest, REFUSED);
    }
  };
}

function resolved(p: Play, side: Side, target: string): string {
  if (!target.endsWith('*')) {
    return target;
  }
  const contents = side.contents(p.name);
  const masked = maskOf(contents);
  const [first] = [...contents.present.values()]
    .filter(({ kind, metadata }) => `${kind}/${metadata.name}`.startsWith(target.slice(0, -1)))
    .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
    .map((item) => [JSON.stringify(masked(item)), `${item.kind}/${item.metadata.name}`] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return first?.[1] ?? target;
}

const isMap = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The merge patch that restores what `patch` changed. */
function inverse(patch: object, before: Record<string, unknown>): object {
  const restored = Object.entries(patch).map(([name, value]) => {
    const old = before[name];
    return [name, isMap(value) && isMap(old) ? inverse(value, old) : (old ?? null)];
  });
  return Object.fromEntries(restored);
}
