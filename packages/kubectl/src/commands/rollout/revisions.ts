// Upstream: k8s.io/kubectl/pkg/polymorphichelpers/history.go and rollback.go.
import {
  type ApiObject,
  type ControllerRevision,
  type Deployment,
  isControlledBy,
  type PodTemplateSpec,
  type ReplicaSet,
  resources,
} from '@wherry/api';
import { goJson, withoutUndefined } from '@wherry/formats';
import { parseInteger } from '../../command-line/integers.ts';
import { Outline } from '../../describers/outline.ts';
import { describeTemplate } from '../../describers/pod-template.ts';
import { CommandError } from '../../errors/command-error.ts';
import { distinctKind } from '../../objects/kinds.ts';
import { LAST_APPLIED } from '../../objects/last-applied.ts';
import { patchLocally, typed } from '../../objects/patches.ts';
import { report } from '../../objects/report.ts';
import { fetchTarget, type Target } from '../../objects/targets.ts';
import { CHANGE_CAUSE, patchAndReport, recorded } from '../../objects/write.ts';
import { displayName, parseOutput, printObjects } from '../../printers/printer.ts';
import { alignTabs } from '../../printers/tabs.ts';
import type { Session } from '../../session/session.ts';
import type { RolloutFlags } from './command.ts';

export const REVISION = 'deployment.kubernetes.io/revision';

const TEMPLATE_HASH = 'pod-template-hash';
/** ReplicaSet annotations that a rollback does not copy to the Deployment. */
const ANNOTATIONS_TO_SKIP = [
  REVISION,
  'deployment.kubernetes.io/revision-history',
  'deployment.kubernetes.io/desired-replicas',
  'deployment.kubernetes.io/max-replicas',
  'deprecated.deployment.rollback.to',
  'kubectl.kubernetes.io/last-applied-configuration',
];

interface Revision {
  readonly number: number;
  readonly cause: string | undefined;
  readonly template: PodTemplateSpec | undefined;
  /** The ReplicaSet or ControllerRevision that stores the revision. */
  readonly holder: ApiObject;
}

/** A workload's revisions, oldest first. */
async function listRevisions(
  session: Session,
  { resource, namespace = '' }: Target,
  owner: ApiObject,
): Promise<readonly Revision[]> {
  const type = resource.kind === 'Deployment' ? resources.replicasets : resources.controllerrevisions;
  const { items } = await session.client.list<ApiObject>(type, { namespace });
  return items
    .filter((holder) => isControlledBy(holder, owner))
    .map((holder) => {
      // A ReplicaSet has `spec` and the annotation; a ControllerRevision has `data` and `revision`.
      const { spec, data, revision } = holder as ReplicaSet & ControllerRevision;
      const { annotations } = holder.metadata;
      return {
        number: Number(revision ?? annotations?.[REVISION] ?? 0),
        cause: annotations?.[CHANGE_CAUSE],
        template: (spec ?? (data as Partial<ReplicaSet> | undefined)?.spec)?.template,
        holder,
      };
    })
    .sort((a, b) => a.number - b.number);
}

const KINDS = ['Deployment', 'DaemonSet', 'StatefulSet'];

export async function history(session: Session, target: Target, flags: RolloutFlags): Promise<void> {
  const { resource, name } = target;
  if (!KINDS.includes(distinctKind(resource))) {
    throw new CommandError(`no history viewer has been implemented for "${resource.kind}"`);
  }
  const revisions = await listRevisions(session, target, await fetchTarget(session, target));
  const requested = parseInteger('--revision', flags.revision);
  const chosen = requested === 0 ? revisions : revisions.filter(({ number }) => number === requested);
  if (requested !== 0 && chosen.length === 0) {
    throw new CommandError(`unable to find the specified revision`);
  }
  const format = parseOutput(flags.output, session.machine);
  if (format.kind !== 'table') {
    const type = await session.discovery.find(resource.kind === 'Deployment' ? 'replicasets' : 'controllerrevisions');
    const holders = chosen.map(({ holder }) => ({
      resource: type,
      object: { apiVersion: 'apps/v1', kind: type.kind, ...holder },
    }));
    return session.terminal.write(printObjects(format, holders, holders.length === 1));
  }
  if (requested !== 0) {
    session.terminal.out(`${displayName(resource, name)} with revision #${requested}`);
    const outline = new Outline();
    const { template, cause } = chosen[0] ?? {};
    describeTemplate(outline, recorded(template ?? {}, withoutUndefined({ changeCause: cause })));
    return session.terminal.write(`${outline.text()}\n`);
  }
  const rows = chosen.map(({ number, cause }) => `${number}\t${cause ?? '<none>'}`);
  const text = alignTabs(['REVISION\tCHANGE-CAUSE', ...rows].join('\n'), { minWidth: 0, padding: 2 });
  session.terminal.out(`${displayName(resource, name)} \n${text}\n`);
}

export async function undo(session: Session, target: Target, flags: RolloutFlags): Promise<void> {
  const { resource, name } = target;
  if (!KINDS.includes(distinctKind(resource))) {
    throw new CommandError(`no rollbacker has been implemented for "${resource.kind}"`);
  }
  const owner = await fetchTarget<Deployment>(session, target);
  if (owner.metadata?.annotations?.[LAST_APPLIED] !== undefined) {
    session.terminal.err(
      `Warning: resource ${resource.resource}/${name} was previously managed with 'wherry apply'. Rolling back will not update the ${LAST_APPLIED} annotation, which may cause unexpected behavior on future 'wherry apply' operations. Consider using 'wherry apply' with your previous configuration file instead.`,
    );
  }
  if (owner.spec?.paused === true) {
    throw new CommandError(
      `you cannot rollback a paused deployment; resume it first with 'wherry rollout resume' and try again`,
    );
  }
  const revisions = await listRevisions(session, target, owner);
  const requested = parseInteger('--to-revision', flags.toRevision);
  const found = requested === 0 ? revisions.at(-2) : revisions.find(({ number }) => number === requested);
  if (found === undefined) {
    if (requested !== 0) {
      throw new CommandError(`unable to find specified revision ${requested} in history`);
    }
    if (resource.kind !== 'Deployment') {
      throw new CommandError('no last revision to roll back to');
    }
    throw new CommandError(`no rollout history found for deployment "${name}"`);
  }
  if (resource.kind === 'Deployment') {
    return undoDeployment(session, target, owner, found, flags);
  }
  // A ControllerRevision's data is the strategic merge patch that restores it.
  const patch = { type: 'strategic', body: (found.holder as ControllerRevision).data } as const;
  if (goJson(typed(patchLocally(owner, patch))) === goJson(typed(owner))) {
    return report(session, flags, resource, owner, skipped(found));
  }
  await patchAndReport(session, target, flags, { object: owner, patch, done: 'rolled back' });
}

async function undoDeployment(
  session: Session,
  target: Target,
  owner: Deployment,
  found: Revision,
  flags: RolloutFlags,
): Promise<void> {
  const { [TEMPLATE_HASH]: _, ...labels } = found.template?.metadata?.labels ?? {};
  const template = { ...found.template, metadata: { ...found.template?.metadata, labels } };
  if (goJson(template) === goJson(owner.spec?.template)) {
    return report(session, flags, target.resource, owner, skipped(found));
  }
  const kept = pick(owner.metadata?.annotations, (key) => ANNOTATIONS_TO_SKIP.includes(key));
  const restored = pick(found.holder.metadata?.annotations, (key) => !ANNOTATIONS_TO_SKIP.includes(key));
  const body = [
    { op: 'replace', path: '/spec/template', value: template },
    { op: 'add', path: '/metadata/annotations', value: { ...kept, ...restored } },
  ];
  await patchAndReport(session, target, flags, { object: owner, patch: { type: 'json', body }, done: 'rolled back' });
}

const skipped = ({ number }: Revision): string =>
  `skipped rollback (current template already matches revision ${number})`;

function pick(
  annotations: Readonly<Record<string, string>> | undefined,
  predicate: (key: string) => boolean,
): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(annotations ?? {}).filter(([key]) => predicate(key)));
}
