// The values of the feature gates in one daemon.

import type { UpstreamGate } from './gate.ts';
import { type GateName, gateTable } from './gate-table.ts';
import { upstreamGates } from './generated/upstream-gates.ts';
import { removedGates } from './removed-gates.ts';

/** The gates that `--feature-gates` sets, by name or by `AllAlpha` and `AllBeta`. The others have their defaults. */
export type Gates = ReadonlyMap<GateName, boolean>;

/** The part of a `Host`, or of some options, that has the gates. */
export interface Gated {
  /** If this is undefined, every gate has its default. */
  readonly gates?: Gates | undefined;
}

export function gateNames(): readonly GateName[] {
  return Object.keys(gateTable) as GateName[];
}

export function isGateName(name: string): name is GateName {
  return Object.hasOwn(gateTable, name);
}

/** Whether `--feature-gates` of a Kubernetes component takes this name. */
export function isKubernetesGate(name: string): boolean {
  return isGateName(name) || Object.hasOwn(removedGates, name) || name === 'AllAlpha' || name === 'AllBeta';
}

export function upstreamGate(name: GateName): UpstreamGate {
  return upstreamGates[name];
}

export function isOnByDefault(name: GateName): boolean {
  return upstreamGates[name].default;
}

/** The value of a gate. A daemon asks this about the gates that it obeys. */
export function isGateOn(gated: Gated, name: GateName): boolean {
  return gated.gates?.get(name) ?? isOnByDefault(name);
}

/** Whether this daemon behaves differently with the two values of a gate. */
export function obeysGate(daemon: string, name: GateName): boolean {
  const gate = gateTable[name];
  switch (gate.state) {
    case 'works':
      return gate.switchedIn?.some((component) => component === daemon) === true;
    case 'absent':
      return daemon === 'kube-apiserver' && gate.isStored === true && !upstreamGates[name].default;
    case 'inapplicable':
      return false;
  }
}

/**
 * Whether a daemon has a feature, whatever it was asked for. The API server stores a feature's fields exactly if this
 * is true.
 */
export function hasFeature(daemon: string, gated: Gated, name: GateName): boolean {
  const gate = gateTable[name];
  if (gate.state === 'inapplicable' || obeysGate(daemon, name)) {
    return isGateOn(gated, name);
  }
  const doesItsPart = gate.state === 'works' || (daemon === 'kube-apiserver' && gate.isStored === true);
  return doesItsPart && isOnByDefault(name);
}

/** @param resource `group/resource` */
export function gateOfResource(resource: string): GateName | undefined {
  return gateNames().find((name) => gateTable[name].resources?.includes(resource));
}
