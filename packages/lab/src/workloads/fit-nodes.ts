// Manifests are written for the nodes of another cluster. This lets the lab's nodes stand for those.
import {
  type ApiObject,
  allContainers,
  type Node,
  type NodeSelector,
  type NodeSelectorRequirement,
  type PersistentVolume,
  type PodAffinityTerm,
  type PodSpec,
  type PodTemplateSpec,
} from '@wherry/api';
import { getOrInsert, omit } from '@wherry/formats';
import { ZONE_LABEL } from '../steps/nodes.ts';
import { labelOf } from '../steps/workload-of.ts';
import type { Assumptions } from './assumptions.ts';
import { HOSTNAME_LABEL, templateOf, topologyKeyOf } from './pod-templates.ts';

/** A pod for Windows cannot run on these nodes, and a DaemonSet for it wants none of them. */
const OS_LABEL = /^(beta\.)?kubernetes\.io\/os$/;
const commonResources = ['cpu', 'memory', 'ephemeral-storage'];
const ALL_HAVE = 'Every node is taken to have what these ask for';

/** Changes the objects in place. Their pods run only on `workers`. */
export function fitToNodes(objects: readonly ApiObject[], workers: readonly Node[], notes: Assumptions): void {
  // The volumes of one set name different nodes, so they share their names' meanings.
  const ofVolumes = new NodeLabels(workers, notes, 'the PersistentVolumes');
  for (const object of objects) {
    const spec = templateOf(object)?.spec;
    if (spec !== undefined) {
      const label = labelOf(object.kind, object);
      const labels = new NodeLabels(workers, notes, label);
      fitNodeAffinity(spec, labels);
      fitTopologyKeys(spec, labels);
      dropKernelSettings(templateOf(object) ?? {});
      dropExtras(spec, (what) => notes.add(ALL_HAVE, `${what} (${label})`));
    }
    const affinity = object.kind === 'PersistentVolume' ? (object as PersistentVolume).spec?.nodeAffinity : undefined;
    if (affinity?.required) {
      Object.assign(affinity, { required: ofVolumes.fit(affinity.required) });
    }
  }
}

/** What the labels that one object asks for mean on the lab's nodes. */
class NodeLabels {
  readonly #workers: readonly Node[];
  readonly #notes: Assumptions;
  readonly #subject: string;
  /** Maps a label key to the names of another cluster's nodes or zones, in the order in which they were met. */
  readonly #foreign = new Map<string, string[]>();

  constructor(workers: readonly Node[], notes: Assumptions, subject: string) {
    this.#workers = workers;
    this.#notes = notes;
    this.#subject = subject;
  }

  /** Each term of the result is also restricted to the workers. */
  fit({ nodeSelectorTerms }: NodeSelector): NodeSelector {
    const onWorkers = { key: HOSTNAME_LABEL, operator: 'In', values: this.#valuesOf(HOSTNAME_LABEL) } as const;
    return {
      nodeSelectorTerms: (nodeSelectorTerms ?? []).map(({ matchExpressions, matchFields }) => {
        const ofNames = (matchFields ?? []).map((each) => ({ ...each, key: HOSTNAME_LABEL }));
        const fitted = [...(matchExpressions ?? []), ...ofNames].flatMap((each) => this.#fitRequirement(each));
        return { matchExpressions: [...fitted, onWorkers] };
      }),
    };
  }

  /** A rule about a label that no node has would keep its pods off all nodes, or off none. */
  keepsTopology(key: string): boolean {
    const isKnown = this.#valuesOf(key).length > 0;
    if (!isKnown) {
      this.#notes.add('Left out, as no node has their topology key', `the rule on ${key} (${this.#subject})`);
    }
    return isKnown;
  }

  #fitRequirement(requirement: NodeSelectorRequirement): readonly NodeSelectorRequirement[] {
    const key = topologyKeyOf(requirement.key);
    const { operator, values = [] } = requirement;
    const present = this.#valuesOf(key);
    const isMet = operator === 'In' ? values.some((value) => present.includes(value)) : present.length > 0;
    if (['NotIn', 'DoesNotExist'].includes(operator) || OS_LABEL.test(key)) {
      return [requirement];
    }
    if (operator === 'In' && present.length > 0 && [HOSTNAME_LABEL, ZONE_LABEL].includes(key)) {
      return [{ key, operator, values: values.map((value) => this.#placeFor(key, value, present)) }];
    }
    if (isMet) {
      return [{ ...requirement, key }];
    }
    this.#notes.add(ALL_HAVE, `the label ${[key, values.join('|')].filter(Boolean).join('=')} (${this.#subject})`);
    return [];
  }

  #placeFor(key: string, value: string, present: readonly string[]): string {
    if (present.includes(value)) {
      return value;
    }
    const foreign = getOrInsert(this.#foreign, key, () => []);
    if (!foreign.includes(value)) {
      foreign.push(value);
    }
    const own = present[foreign.indexOf(value) % present.length] ?? value;
    this.#notes.add(
      "The lab's nodes and zones stand for those that are named",
      `${own} for ${value} (${this.#subject})`,
    );
    return own;
  }

  #valuesOf(key: string): readonly string[] {
    return [...new Set(this.#workers.flatMap(({ metadata }) => metadata?.labels?.[key] ?? []))];
  }
}

/** A selector and a node's name become part of the required affinity. */
function fitNodeAffinity(spec: PodSpec, labels: NodeLabels): void {
  const { nodeSelector, nodeName, affinity } = spec;
  const selected = Object.entries({ ...nodeSelector, ...(nodeName && { [HOSTNAME_LABEL]: nodeName }) }).map(
    ([key, value]) => ({ key, operator: 'In', values: [value] }) as const,
  );
  const given = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [{}];
  const nodeSelectorTerms = given.map((term) => ({
    ...term,
    matchExpressions: [...(term.matchExpressions ?? []), ...selected],
  }));
  const nodeAffinity = {
    ...affinity?.nodeAffinity,
    requiredDuringSchedulingIgnoredDuringExecution: labels.fit({ nodeSelectorTerms }),
  };
  Object.assign(spec, { nodeSelector: undefined, nodeName: undefined, affinity: { ...affinity, nodeAffinity } });
}

function fitTopologyKeys(spec: PodSpec, labels: NodeLabels): void {
  const isKept = (rule: Pick<PodAffinityTerm, 'topologyKey'>): boolean => {
    Object.assign(rule, { topologyKey: topologyKeyOf(rule.topologyKey) });
    // The API server names a missing key.
    return !rule.topologyKey || labels.keepsTopology(rule.topologyKey);
  };
  Object.assign(spec, { topologySpreadConstraints: spec.topologySpreadConstraints?.filter(isKept) });
  for (const rules of [spec.affinity?.podAffinity, spec.affinity?.podAntiAffinity]) {
    const required = rules?.requiredDuringSchedulingIgnoredDuringExecution?.filter(isKept);
    const preferred = rules?.preferredDuringSchedulingIgnoredDuringExecution?.filter((each) =>
      isKept(each.podAffinityTerm ?? {}),
    );
    Object.assign(rules ?? {}, {
      requiredDuringSchedulingIgnoredDuringExecution: required,
      preferredDuringSchedulingIgnoredDuringExecution: preferred,
    });
  }
}

/** Takes out what needs a device or a program that the lab's cluster lacks. */
function dropExtras(spec: PodSpec, note: (what: string) => void): void {
  const { schedulerName, runtimeClassName, readinessGates, schedulingGates, resourceClaims } = spec;
  const dropped = {
    schedulerName: schedulerName && schedulerName !== 'default-scheduler' ? [`the scheduler ${schedulerName}`] : [],
    runtimeClassName: runtimeClassName ? [`the runtime class ${runtimeClassName}`] : [],
    readinessGates: (readinessGates ?? []).map(({ conditionType }) => `the readiness gate ${conditionType}`),
    schedulingGates: (schedulingGates ?? []).map(({ name }) => `the scheduling gate ${name}`),
    resourceClaims: (resourceClaims ?? []).map(({ name }) => `the devices of the claim ${name}`),
  };
  for (const [field, things] of Object.entries(dropped)) {
    for (const thing of things) {
      Object.assign(spec, { [field]: undefined });
      note(thing);
    }
  }
  for (const { resources } of allContainers(spec)) {
    const { requests, limits } = resources ?? {};
    const extended = Object.keys({ ...requests, ...limits }).filter((name) => !commonResources.includes(name));
    const without = (amounts: typeof requests) => amounts && omit(amounts, ...extended);
    Object.assign(resources ?? {}, { requests: without(requests), limits: without(limits), claims: undefined });
    for (const name of extended) {
      note(`the resource ${name}`);
    }
  }
}

/** A kubelet rejects a pod whose kernel settings it cannot make. They do not bear on where a pod runs. */
function dropKernelSettings({ metadata, spec }: PodTemplateSpec): void {
  Object.assign(spec?.securityContext ?? {}, { sysctls: undefined, appArmorProfile: undefined });
  for (const { securityContext } of allContainers(spec)) {
    Object.assign(securityContext ?? {}, { appArmorProfile: undefined });
  }
  const profiles = Object.keys(metadata?.annotations ?? {}).filter((key) => key.startsWith('container.apparmor.'));
  Object.assign(metadata ?? {}, { annotations: omit(metadata?.annotations ?? {}, ...profiles) });
}
