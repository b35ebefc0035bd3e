// The APIServices of the locally served group versions, from which clients read priorities and availability.
import type { APIService } from '@wherry/api';
import { ownValue } from '@wherry/formats';

export const AUTOMANAGED = 'kube-aggregator.kubernetes.io/automanaged';

/** Upstream's groupPriorityMinimum of the built-in groups. */
const groupPriorities: Readonly<Record<string, number>> = {
  '': 18_000,
  apps: 17_800,
  'events.k8s.io': 17_750,
  'authentication.k8s.io': 17_700,
  'authorization.k8s.io': 17_600,
  autoscaling: 17_500,
  batch: 17_400,
  'certificates.k8s.io': 17_300,
  'networking.k8s.io': 17_200,
  policy: 17_100,
  'rbac.authorization.k8s.io': 17_000,
  'storage.k8s.io': 16_800,
  'apiextensions.k8s.io': 16_700,
  'admissionregistration.k8s.io': 16_700,
  'scheduling.k8s.io': 16_600,
  'coordination.k8s.io': 16_500,
  'node.k8s.io': 16_300,
  'discovery.k8s.io': 16_200,
  'flowcontrol.apiserver.k8s.io': 16_100,
  'internal.apiserver.k8s.io': 16_000,
  'resource.k8s.io': 15_900,
  'storagemigration.k8s.io': 15_800,
};
const customPriority = { group: 1_000, version: 100 };
const versionPriorities = { v1: 15, others: 9 };

interface GroupVersion {
  readonly group: string;
  readonly version: string;
}

function prioritiesOf({ group, version }: GroupVersion) {
  const groupPriority = ownValue(groupPriorities, group);
  if (groupPriority === undefined) {
    return customPriority;
  }
  const stable = group === '' ? 1 : versionPriorities.v1;
  // v2 is the preferred version of autoscaling.
  const versionPriority = /^v[2-9]$/.test(version) ? 30 : version === 'v1' ? stable : versionPriorities.others;
  return { group: groupPriority, version: versionPriority };
}

/** As upstream, this group has no APIService. */
const AGGREGATOR_GROUP = 'apiregistration.k8s.io';

export function localServices(served: Iterable<GroupVersion>): readonly APIService[] {
  const names = new Map<string, GroupVersion>();
  for (const { group, version } of served) {
    if (group !== AGGREGATOR_GROUP) {
      names.set(`${version}.${group}`, { group, version });
    }
  }
  return [...names].map(([name, groupVersion]) => {
    const priorities = prioritiesOf(groupVersion);
    // The APIServices of custom resources come and go with their CustomResourceDefinitions.
    const managed = Object.hasOwn(groupPriorities, groupVersion.group) ? 'onstart' : 'true';
    return {
      kind: 'APIService',
      apiVersion: 'apiregistration.k8s.io/v1',
      metadata: { name, labels: { [AUTOMANAGED]: managed } },
      spec: { ...groupVersion, groupPriorityMinimum: priorities.group, versionPriority: priorities.version },
    };
  });
}
