// What the faults in force mean for the commands that start daemons, in a real and in a simulated cluster.
import { DEFAULT_CLUSTER, hintFor, type NamedCluster } from './hints.ts';

/** How many faults a cluster remembers after their end. */
export const ENDED_FAULTS_MAX = 1_000;

/** The part of a fault's step that these rules read. The lab has the whole type. */
interface Step {
  readonly act: string;
  readonly member?: string;
  readonly node?: string;
  readonly fault?: { readonly kind: string; readonly effect?: string };
}

interface Fault {
  readonly id: string;
  readonly steps: readonly { readonly step: Step }[];
}

interface Daemon {
  readonly name: string;
  readonly kind: string;
  readonly node?: string | undefined;
  readonly machine?: string | undefined;
}

/** A fault that keeps a daemon or a node from running. */
export interface Hold {
  readonly name: string;
  readonly state: 'gone' | 'paused';
  /** The fault's ID. */
  readonly fault: string;
}

const isOn = ({ member, node }: Step, daemon: Daemon): boolean =>
  member === daemon.name || (node !== undefined && node === (daemon.node ?? daemon.machine));

const findFault = (faults: readonly Fault[], isWanted: (step: Step) => boolean): string | undefined =>
  faults.find(({ steps }) => steps.some(({ step }) => isWanted(step)))?.id;

export function holdOn(faults: readonly Fault[], daemon: Daemon): Hold | undefined {
  const doing = (...acts: readonly string[]) =>
    findFault(faults, (step) => acts.includes(step.act) && isOn(step, daemon));
  const killing = doing('kill', 'move', 'powerOff', 'killNode', 'killEngine');
  const fault = killing ?? doing('pause');
  return fault === undefined
    ? undefined
    : { name: daemon.name, state: killing === undefined ? 'paused' : 'gone', fault };
}

export function holdOnNode(faults: readonly Fault[], node: string): Hold | undefined {
  const fault = findFault(faults, (step) => step.act === 'killNode' && step.node === node);
  return fault === undefined ? undefined : { name: node, state: 'gone', fault };
}

export const isUnplugged = (faults: readonly Fault[], node: string): boolean =>
  findFault(faults, (step) => step.act === 'unplug' && step.node === node) !== undefined;

/** Whether a fault may keep the daemon from getting healthy, so that no command should wait for that. */
export function isHindered(faults: readonly Fault[], daemon: Daemon): boolean {
  const hinders = ({ act, fault }: Step): boolean => {
    if (fault === undefined) {
      return act !== 'limit';
    }
    return fault.kind === 'disk' ? fault.effect !== 'slow' : fault.kind === 'link' || fault.kind === 'nodes';
  };
  return findFault(faults, (step) => isOn(step, daemon) && hinders(step)) !== undefined;
}

/** Returns one of the holds that leave no API: those on half of the store, on all API servers, or on their balancer. */
export function holdOnApi(faults: readonly Fault[], daemons: readonly Daemon[]): Hold | undefined {
  const among = (isWanted: (daemon: Daemon) => boolean, share: number): Hold | undefined => {
    const all = daemons.filter(isWanted);
    const holds = all.flatMap((daemon) => holdOn(faults, daemon) ?? []);
    return holds.length >= all.length * share ? holds[0] : undefined;
  };
  return (
    among(({ kind }) => kind === 'store', 0.5) ??
    among(({ kind }) => kind === 'apiserver', 1) ??
    among(({ name }) => name === 'balancer', 1)
  );
}

export function heldMessage({ name, state, fault }: Hold, cluster: NamedCluster = DEFAULT_CLUSTER): string {
  const how = state === 'gone' ? 'down' : 'paused';
  return `${name} stays ${how} until fault ${fault} ends: ${hintFor(cluster, `fault clear ${fault}`)} ends it`;
}
