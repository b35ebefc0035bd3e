// Works out, before a run, what an experiment does to a cluster beyond objects of its own.
//
// The problem. An experiment can be played on a cluster that holds a user's work, and some steps cannot be undone.
//
// The idea. The steps are read without being played. Each of their effects is listed with whether the end of the run
// undoes it, so that the user can be asked first.
//
// The invariant. An effect that is in doubt is counted.

import type { ApiObject } from '@wherry/api';
import { readDocuments } from '@wherry/client';
import { isObject, omit } from '@wherry/formats';
import { allSteps, type Experiment, type Step } from '../experiments/experiment.ts';
import { redactCommand } from '../experiments/redact.ts';
import type { FaultName } from '../faults/request.ts';
import { describeStep } from '../run/describe.ts';
import type { Manifest } from '../run/result.ts';
import { splitArguments } from '../steps/command-line.ts';
import { describeObject, isBuiltIn, type ObjectName, objectNamed } from './object-name.ts';
import { canTakeOver } from './ownership.ts';
import { readCommand } from './read-command.ts';

export interface Effect {
  /** A step or an object, and what follows from it. */
  readonly what: string;
  /** Whether the end of the run takes all of it back. */
  readonly isUndone: boolean;
}

export interface Reach {
  readonly effects: readonly Effect[];
  /** What the experiment takes for its own. That holds only if the cluster has none of these before the run. */
  readonly objects: readonly ObjectName[];
  /** The experiment's objects that could take over another object, as far as they are known before the run. */
  readonly manifests: readonly ApiObject[];
}

export interface ReachOptions {
  /** The files that its steps apply. */
  readonly manifests?: readonly Manifest[];
  /** The namespace of the kubeconfig's context, which commands use. */
  readonly namespace?: string | undefined;
}

const EVICTS = 'evicts pods, also yours, with their emptyDirs';
/** The first row that matches a command holds. */
const commandEffects: readonly (readonly [command: RegExp, what: string, isUndone: boolean])[] = [
  [/ (--kubeconfig|--context|--cluster|--server|-s)\b/, 'may change another cluster', false],
  [/^drain\b/, EVICTS, false],
  [/^taint\b.*NoExecute(?!-)/, EVICTS, false],
  [/^(cordon|uncordon|taint)\b/, 'changes where pods are scheduled', true],
  [/^store (snapshot restore|recover)\b/, 'replaces all data of the cluster, so writes of yours can be lost', false],
  [/^store snapshot save \{\{folder\}\}/, 'writes all data of the cluster to a file', true],
  [/^store\b/, 'changes the store', false],
  [/^pki\b/, 'replaces certificates', false],
  [/^daemon kill\b.*--lose-data/, "deletes a daemon's data", false],
  [/^down\b.*--delete/, 'deletes the cluster', false],
  [/^(down|node kill)\b/, 'stops daemons and containers, so your pods restart', false],
  [/^daemon (kill|pause|resume|start)\b/, 'stops or starts a daemon', true],
  [/^up( --[a-z-]+-arg[ =]\S+)*$/, 'restarts daemons, or changes their flags', true],
];

/** What remains of a fault after its end. */
const faultRemains: Partial<Readonly<Record<FaultName, string>>> = {
  'change-address': 'the member keeps its new address',
  'kill-node': 'your pods restart, and may be evicted',
  'disconnect-node': 'your pods may be evicted',
  'corrupt-disk': "the member's data stays damaged",
  'corrupt-field': 'the object keeps the wrong value',
};
const NODE_AGENT = /kubelet|node|docker|containerd|^pods\//;

/** Objects of these kinds act on other objects in their namespace. */
const neighbourlyKinds = [
  'HorizontalPodAutoscaler',
  'LimitRange',
  'NetworkPolicy',
  'PodDisruptionBudget',
  'ResourceQuota',
  'RoleBinding',
];

export function reachOf({ steps, cluster }: Pick<Experiment, 'steps' | 'cluster'>, options: ReachOptions = {}): Reach {
  const survey = new Survey(options);
  if (cluster.zones !== undefined) {
    survey.add('the nodes without a zone get one', true);
  }
  for (const step of allSteps(steps)) {
    survey.addStep(step);
  }
  return { effects: [...survey.effects.values()], objects: [...survey.own.values()], manifests: survey.manifests };
}

class Survey {
  readonly effects = new Map<string, Effect>();
  readonly own = new Map<string, ObjectName>();
  readonly manifests: ApiObject[] = [];
  readonly #options: ReachOptions;

  constructor(options: ReachOptions) {
    this.#options = options;
  }

  add(what: string, isUndone: boolean): void {
    this.effects.set(what, { what, isUndone });
  }

  addStep(step: Step): void {
    switch (step.kind) {
      case 'wait':
      case 'stop':
      case 'traffic':
      case 'parallel':
        return;
      case 'fault': {
        const hitsPods = step.request.targets.some((target) => NODE_AGENT.test(target));
        const remains =
          faultRemains[step.request.kind] ?? (hitsPods ? 'your pods may restart or be evicted' : undefined);
        this.add(
          `the fault ${describeStep(step)}${remains === undefined ? '' : `: ${remains}`}`,
          remains === undefined,
        );
        return;
      }
      case 'drain':
        this.add(`${describeStep(step)}: ${EVICTS}, and deletes those that no controller would replace`, false);
        return;
      case 'clients':
        if (step.request.method === undefined) {
          this.add(`load on the API server: ${describeStep(step)}`, true);
        } else {
          this.add(`${describeStep(step)}: may change or delete objects of yours, and fill the store`, false);
        }
        return;
      case 'load':
        this.#addFiles(describeStep(step), step.path.split(','), step.namespace ?? 'default', false);
        return;
      case 'apply':
        for (const object of step.objects) {
          this.#addManifest(object, 'default', true);
        }
        return;
      case 'certificate': {
        const [namespace = '', name = ''] = step.service.split('/');
        this.#addManifest({ apiVersion: 'v1', kind: 'Secret', metadata: { name } }, namespace, true);
        return;
      }
      case 'delete': {
        const [type = '', first = '', second] = step.object.split('/');
        const object = objectNamed(type, second ?? first, second === undefined ? 'default' : first);
        this.#addWrite(describeStep(step), 'deletes', object && [object]);
        return;
      }
      case 'run':
        this.#addCommand(step.command);
        return;
      case 'until':
      case 'assert':
        if (step.condition.kind === 'run') {
          this.#addCommand(step.condition.run);
        }
    }
  }

  #addCommand(command: string): void {
    const words = splitArguments(command);
    const line = `wherry ${redactCommand(command.trim())}`;
    const act = readCommand(words, this.#options.namespace ?? 'default');
    switch (act.kind) {
      case 'reads':
        return;
      case 'creates':
        this.#addObject(act.object, true);
        if (act.object.resource.kind === 'Deployment') {
          const { resource, ...metadata } = act.object;
          const spec = { selector: { matchLabels: { app: metadata.name } } };
          this.manifests.push({ kind: resource.kind, metadata, spec } as ApiObject);
        }
        return;
      case 'applies':
        this.#addFiles(line, act.paths, act.namespace, true);
        return;
      case 'changes':
      case 'deletes':
      case 'enters':
        if (act.kind === 'deletes' && words.includes('--cascade=orphan')) {
          this.add(`${line}: leaves objects without an owner`, false);
        }
        this.#addWrite(line, act.kind, act.objects);
        return;
      case 'other': {
        const row = commandEffects.find(([pattern]) => pattern.test(words.join(' ')));
        const [, what = 'the lab cannot tell what this changes', isUndone = false] = row ?? [];
        this.add(`${line}: ${what}`, isUndone);
      }
    }
  }

  #addWrite(step: string, act: 'changes' | 'deletes' | 'enters', objects: readonly ObjectName[] | undefined): void {
    if (objects?.every((object) => this.#isOwn(object))) {
      return;
    }
    const verb = { changes: 'change', deletes: 'delete', enters: 'run a program in' }[act];
    // The journal has no writes to a subresource, such as a status or a binding.
    const isUndone = act === 'changes' && !/--subresource|^Binding /.test(step);
    this.add(`${step}: may ${verb} objects of yours`, isUndone);
  }

  /** @param overwrites false if objects that exist are left alone */
  #addFiles(step: string, paths: readonly string[], namespace: string, overwrites: boolean): void {
    for (const path of paths) {
      const objects = objectsOf(this.#options.manifests?.find(({ source }) => source === path)?.text);
      if (objects === undefined) {
        this.add(`${step}: creates whatever ${path} holds, also cluster-wide objects`, true);
      }
      for (const object of objects ?? []) {
        this.#addManifest(object, namespace, overwrites);
      }
    }
  }

  #addManifest(manifest: ApiObject, defaultNamespace: string, overwrites: boolean): void {
    const { kind = '', metadata } = manifest;
    const namespace = metadata?.namespace ?? defaultNamespace;
    const type = kind === 'Binding' ? 'Pod' : kind;
    const object = isBuiltIn(manifest) ? objectNamed(type, metadata?.name, namespace) : undefined;
    const label = `${kind} ${metadata?.name ?? metadata?.generateName}`;
    if (kind === 'Binding') {
      this.#addWrite(label, 'changes', object && [object]);
    } else if (object === undefined) {
      this.add(`${label}: the lab cannot tell what it acts on`, true);
    } else {
      this.#addObject(object, overwrites);
    }
    if (object !== undefined && canTakeOver(manifest)) {
      this.manifests.push({ ...manifest, metadata: { ...metadata, ...omit(object, 'resource') } });
    }
    if (JSON.stringify(manifest).includes('"priorityClassName":')) {
      this.add(`${label}: its pods may preempt yours`, false);
    }
  }

  #addObject(object: ObjectName, overwrites: boolean): void {
    const { resource, namespace } = object;
    const label = describeObject(object);
    if (resource.kind.endsWith('WebhookConfiguration')) {
      this.add(`${label}: may refuse or change requests in all namespaces`, true);
    } else if (resource.kind === 'PriorityClass') {
      this.add(`${label}: pods of this class may preempt yours`, false);
    } else if (namespace === undefined && resource.kind !== 'Namespace') {
      this.add(`${label}: holds for the whole cluster`, true);
    } else if (namespace?.startsWith('kube-')) {
      this.add(`${label}: is in a namespace of the system`, true);
    } else if (neighbourlyKinds.includes(resource.kind) && !this.own.has(`Namespace ${namespace}`)) {
      this.add(`${label}: may act on your objects in that namespace`, true);
    }
    if (overwrites) {
      this.own.set(label, object);
    }
  }

  #isOwn(object: ObjectName): boolean {
    return this.own.has(describeObject(object)) || this.own.has(`Namespace ${object.namespace}`);
  }
}

/** @returns undefined unless the text is a series of objects */
function objectsOf(text: string | undefined): readonly ApiObject[] | undefined {
  let documents: readonly unknown[];
  try {
    documents = readDocuments(text ?? '');
  } catch {
    // The step reports the mistake.
    return undefined;
  }
  const objects = documents.flatMap((each) =>
    isObject(each) && Array.isArray(each['items']) ? each['items'] : (each ?? []),
  );
  return objects.length > 0 && objects.every((each) => isObject(each) && typeof each['kind'] === 'string')
    ? objects
    : undefined;
}
