// Upstream: k8s.io/kubectl/pkg/cmd/diff/diff.go.

import type { ApiObject } from '@wherry/api';
import { unlessNotFound, withoutManagedFields } from '@wherry/client';
import { structuredPatch } from 'diff';
import { type Context, outcomeOf } from '../../command-line/context.ts';
import type { Comparison } from '../../command-line/machine.ts';
import { errorText } from '../../errors/error-text.ts';
import { LAST_APPLIED, lastAppliedOf, withLastApplied } from '../../objects/last-applied.ts';
import {
  type MappedObject,
  mapManifest,
  nameOf,
  scopeOf,
  selectManifests,
  withoutVersion,
} from '../../objects/manifest-mapping.ts';
import { applyPatchOf } from '../../objects/patches.ts';
import { writeOptions } from '../../objects/write.ts';
import { toYaml } from '../../printers/printer.ts';
import { type Session, withSession } from '../../session/session.ts';
import { checkServerSide, FIELD_MANAGER } from '../apply/apply.ts';
import { prunable, prunedResources } from '../apply/prune.ts';
import { applyServerSide } from '../apply/server-side.ts';
import type { DiffFlags } from './command.ts';

/** Attempts to get both versions of an object without another write between them. */
const ATTEMPTS_MAX = 4;

/** The live object and the merged one. Either may not exist. */
type Versions = readonly [ApiObject | undefined, ApiObject | undefined];

export async function diff(context: Context, flags: DiffFlags): Promise<void> {
  try {
    const comparisons = await compare(context, flags);
    const external = context.environment['KUBECTL_EXTERNAL_DIFF']?.trim();
    if (external) {
      outcomeOf(context).exitCode = await context.machine.externalDiff(external, comparisons);
    } else {
      const changed = comparisons.filter(({ live, merged }) => live !== merged);
      await context.terminal.write(changed.map(unified).join(''));
      outcomeOf(context).exitCode = changed.length === 0 ? 0 : 1;
    }
  } catch (error) {
    context.signal.throwIfAborted();
    context.terminal.err(errorText(error));
    outcomeOf(context).exitCode = 2;
  }
}

async function compare(context: Context, flags: DiffFlags): Promise<readonly Comparison[]> {
  checkServerSide({ ...flags, dryRun: 'server' });
  const manifests = await selectManifests(context, flags);
  return withSession(context, flags, async (session) => {
    const comparisons: Comparison[] = [];
    const add = ({ resource, namespace = '', object }: MappedObject, versions: Versions): void => {
      const { group, version, kind } = resource;
      const [live = '', merged = ''] = (
        group === '' && kind === 'Secret' && flags.showSecrets !== true ? masked(versions) : versions
      ).map((one) => one && toYaml(flags.showManagedFields === true ? one : withoutManagedFields(one)));
      const name = [...(group === '' ? [] : [group]), version, kind, namespace, nameOf(object)].join('.');
      comparisons.push({ name, live, merged });
    };
    const kept: MappedObject[] = [];
    for (const { object, source } of manifests) {
      kept.push(await mapManifest(session, object, source));
    }
    for (const mapped of kept) {
      add(mapped, await versionsOf(session, mapped, flags));
    }
    const resources = flags.prune === true ? await prunedResources(session, flags.pruneAllowlist) : [];
    for await (const found of prunable(session, resources, kept, flags.selector)) {
      add(found, [found.object, undefined]);
    }
    return comparisons.sort((a, b) => (a.name < b.name ? -1 : 1));
  });
}

async function versionsOf(session: Session, mapped: MappedObject, flags: DiffFlags): Promise<Versions> {
  const { resource, namespace, object } = mapped;
  for (let attempt = 1; ; attempt += 1) {
    const live = await unlessNotFound(session.client.get(resource, nameOf(object), scopeOf(namespace)));
    const merged = await dryRun(session, mapped, live, flags);
    const isSettled = live === undefined || live.metadata.resourceVersion === merged.metadata?.resourceVersion;
    if (isSettled || attempt === ATTEMPTS_MAX) {
      return [live, merged];
    }
  }
}

/** What `apply` would store, except that the last-applied annotation stays as it is. */
function dryRun(
  session: Session,
  mapped: MappedObject,
  live: ApiObject | undefined,
  flags: DiffFlags,
): Promise<ApiObject> {
  const { resource, namespace, object } = mapped;
  const writeFlags = { ...flags, dryRun: 'server' } as const;
  if (flags.serverSide === true) {
    return applyServerSide(session, mapped, writeFlags);
  }
  const options = writeOptions(writeFlags, namespace, FIELD_MANAGER);
  if (live === undefined) {
    return session.client.create(resource, withoutVersion(object), options);
  }
  const { [LAST_APPLIED]: _, ...annotations } = withLastApplied(object).metadata?.annotations ?? {};
  const wanted = { ...object, metadata: { ...object.metadata, annotations } };
  const { type, body } = applyPatchOf(live, wanted, lastAppliedOf(live) ?? {}) ?? { type: 'merge', body: {} };
  return session.client.patch(resource, nameOf(object), body, { ...options, type });
}

/** Hides the values of a Secret, and the annotation that repeats them, but shows which of them change. */
function masked(versions: Versions): readonly (ApiObject | undefined)[] {
  const data = versions.map((one) => (one as { readonly data?: Readonly<Record<string, string>> } | undefined)?.data);
  return versions.map((secret, side) => {
    if (secret === undefined) {
      return undefined;
    }
    const hidden = Object.entries(data[side] ?? {}).map(([key, value]) => {
      const isChanged = (data[1 - side]?.[key] ?? value) !== value;
      return [key, isChanged ? `*** (${side === 0 ? 'before' : 'after'})` : '***'];
    });
    const { annotations = {} } = secret.metadata ?? {};
    const annotation = LAST_APPLIED in annotations ? { annotations: { ...annotations, [LAST_APPLIED]: '***' } } : {};
    const values = hidden.length === 0 ? {} : { data: Object.fromEntries(hidden) };
    return { ...secret, ...values, metadata: { ...secret.metadata, ...annotation } };
  });
}

/** The format of `diff -u -N`. */
function unified({ name, live, merged }: Comparison): string {
  const range = (start: number, count: number) =>
    count === 1 ? `${start}` : `${count === 0 ? start - 1 : start},${count}`;
  const hunks = structuredPatch('', '', live, merged, undefined, undefined, { context: 3 }).hunks.flatMap((hunk) => [
    `@@ -${range(hunk.oldStart, hunk.oldLines)} +${range(hunk.newStart, hunk.newLines)} @@`,
    ...hunk.lines,
  ]);
  return [`diff -u -N LIVE/${name} MERGED/${name}`, `--- LIVE/${name}`, `+++ MERGED/${name}`, ...hunks, ''].join('\n');
}
