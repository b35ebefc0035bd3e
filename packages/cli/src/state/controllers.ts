import { Failure } from '@wherry/kubectl/failure';
import type { ClusterConfig } from './config.ts';

/** The controllers that nodes and their pods rely on, each with its older name. */
const olderNames = {
  'serviceaccount-controller': 'serviceaccount',
  'root-ca-certificate-publisher-controller': 'root-ca-cert-publisher',
  'node-ipam-controller': 'nodeipam',
  'node-lifecycle-controller': 'nodelifecycle',
} as const;

type Controller = keyof typeof olderNames;

type Controllers = Pick<ClusterConfig, 'controllerManagers' | 'extraFlags'>;

/** With these controllers a node gets its pod range and loses its taint `not-ready`, and a pod gets its token. */
export const controllersForNodes: readonly string[] = Object.keys(olderNames);

/** Whether a cluster's controller-manager, if it has one, runs this controller. */
export function runsController({ controllerManagers, extraFlags }: Controllers, controller: Controller): boolean {
  const entries = (extraFlags?.['controller-manager']?.['controllers'] ?? '*').split(',');
  const names = [controller, olderNames[controller]];
  if (controllerManagers === 0 || names.some((name) => entries.includes(`-${name}`))) {
    return false;
  }
  return [...names, '*'].some((name) => entries.includes(name));
}

/** @throws Failure if the nodes of a new cluster would wait for their pod ranges in vain */
export function checkNodeControllers(config: Controllers & Pick<ClusterConfig, 'nodes' | 'hollowNodes'>): void {
  // Other nodes may get their addresses from a CNI plugin.
  const needsRanges = (config.hollowNodes ?? 0) > 0 || (config.nodes > 0 && config.controllerManagers === 0);
  if (needsRanges && !runsController(config, 'node-ipam-controller')) {
    throw new Failure(
      'Cannot start nodes without node-ipam-controller, which gives them their pod ranges: run that controller, or start no nodes (--nodes 0)',
    );
  }
}
