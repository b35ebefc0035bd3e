// The user's objects: those that the run has created or changed, with their pods.
import { type ApiObject, isConditionTrue, type Node, type Pod } from '@wherry/api';
import { isOfUser } from '../record/event.ts';
import { NAMESPACE } from '../run/invariant-checker.ts';
import type { PlayedRun } from '../run/played-run.ts';
import { labelOf, workloadOf } from '../steps/workload-of.ts';
import type { Period } from '../story/statement.ts';
import { keyOf, type Version, versionsOf } from './finding.ts';

const workloadKinds = ['Deployment', 'StatefulSet', 'DaemonSet', 'Job', 'ReplicaSet', 'Pod'];

export interface Workload {
  /** Such as `Deployment default/web`. */
  readonly label: string;
  readonly kind: string;
  /** `resource/namespace/name`. */
  readonly key: string;
  /** The versions include those of earlier objects with the same name. */
  readonly versions: readonly Version<ApiObject>[];
  /** The versions of each of its pods. */
  readonly pods: readonly (readonly Version<Pod>[])[];
}

export class OwnObjects {
  /** The time of the run's steps, without the set-up and the clean-up. */
  readonly main: Period;
  readonly workloads: readonly Workload[];
  readonly #run: PlayedRun;
  /** The keys of the objects that a user's request has written. */
  readonly #written: ReadonlySet<string>;
  /** The keys are the labels of the pods' workloads. */
  readonly #pods: ReadonlyMap<string | undefined, Workload['pods']>;

  constructor(run: PlayedRun, main: Period) {
    this.main = main;
    this.#run = run;
    this.#written = new Set(run.result.events.filter(isOfUser).flatMap(({ objects = [] }) => objects));
    this.#pods = Map.groupBy(this.#all<Pod>('pods'), ([first]) => first && workloadOf('Pod', first.object));
    const bare = this.#bareNodes();
    const isOnBareNode = (versions: readonly Version<Pod>[]) => bare.has(versions.at(-1)?.object.spec?.nodeName ?? '');
    const all = workloadKinds.flatMap((kind) => this.#workloadsOf(kind));
    this.workloads = all.filter(({ pods }) => pods.length === 0 || !pods.every(isOnBareNode));
  }

  /** The versions of each of the user's objects of a resource. */
  of<T extends ApiObject>(resource: string): readonly (readonly Version<T>[])[] {
    return this.#all<T>(resource).filter((versions) => this.#isOwn(resource, versions));
  }

  /** The Nodes that a user has created, and that no kubelet has made ready. Their pods cannot run, whatever the fault. */
  #bareNodes(): ReadonlySet<string | undefined> {
    const isReady = ({ object }: Version<Node>) => isConditionTrue(object.status?.conditions, 'Ready');
    const isNew = ([first]: readonly Version<Node>[]) =>
      first !== undefined && first.fromMs >= this.#run.result.startedMs;
    const nodes = this.#all<Node>('nodes').filter((versions) => isNew(versions) && !versions.some(isReady));
    return new Set(nodes.map(([first]) => first?.object.metadata?.name));
  }

  #all<T extends ApiObject>(resource: string): readonly (readonly Version<T>[])[] {
    const isOfLab = ({ object: { metadata } }: Version<T>) => (metadata?.namespace ?? metadata?.name) === NAMESPACE;
    return versionsOf<T>(this.#run.changesOf(resource)).filter(([first]) => first !== undefined && !isOfLab(first));
  }

  #isOwn(resource: string, versions: readonly Version<ApiObject>[]): boolean {
    const [first] = versions;
    const isNew = first !== undefined && first.fromMs >= this.#run.result.startedMs;
    return isNew || this.#isWritten(resource, versions) || (resource !== 'endpointslices' && hasNewSpec(versions));
  }

  #isWritten(resource: string, [first]: readonly Version<ApiObject>[]): boolean {
    return first !== undefined && this.#written.has(keyOf(resource, first.object));
  }

  #workloadsOf(kind: string): readonly Workload[] {
    const resource = `${kind.toLowerCase()}s`;
    const byLabel = Map.groupBy(this.#all(resource), ([first]) => first && labelOf(kind, first.object));
    const workloads: Workload[] = [];
    for (const [label = '', objects] of byLabel) {
      const versions = objects.flat();
      const { object = {} } = versions[0] ?? {};
      const pods = this.#pods.get(label) ?? [];
      const isPartOfAnother = (kind === 'Pod' || kind === 'ReplicaSet') && workloadOf(kind, object) !== label;
      const isOwn =
        objects.some((each) => this.#isOwn(resource, each)) || pods.some((pod) => this.#isWritten('pods', pod));
      if (isOwn && !isPartOfAnother) {
        workloads.push({ label, kind, key: keyOf(resource, object), versions, pods });
      }
    }
    return workloads;
  }
}

/** Without an audit log, only a new generation shows that an object was changed. */
const hasNewSpec = (versions: readonly Version<ApiObject>[]): boolean =>
  versions[0]?.object.metadata?.generation !== versions.at(-1)?.object.metadata?.generation;
