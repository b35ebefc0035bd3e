// The extension points that each of upstream's plugins implements: pkg/scheduler/framework/plugins.
import type { ExtensionPoint } from './configuration.ts';

const filters = ['preFilter', 'filter'] as const;
const scores = ['preScore', 'score'] as const;

const pointsByPlugin = new Map<string, readonly ExtensionPoint[]>([
  ['SchedulingGates', ['preEnqueue']],
  ['PrioritySort', ['queueSort']],
  ['NodeName', filters],
  ['NodeUnschedulable', filters],
  ['TaintToleration', [...filters, ...scores]],
  ['NodeAffinity', [...filters, ...scores]],
  ['NodePorts', filters],
  ['NodeResourcesFit', [...filters, ...scores]],
  ['VolumeRestrictions', filters],
  ['NodeVolumeLimits', filters],
  ['VolumeBinding', [...filters, ...scores, 'reserve', 'preBind']],
  ['VolumeZone', filters],
  ['PodTopologySpread', [...filters, ...scores]],
  ['InterPodAffinity', [...filters, ...scores]],
  ['DynamicResources', ['preEnqueue', ...filters, 'postFilter', 'score', 'reserve', 'preBind']],
  ['DefaultPreemption', ['preEnqueue', 'postFilter']],
  ['NodeResourcesBalancedAllocation', scores],
  ['ImageLocality', ['score']],
  ['DefaultBinder', ['bind']],
  ['NodeDeclaredFeatures', filters],
]);

export function extendsPoint(plugin: string, point: ExtensionPoint | 'multiPoint'): boolean {
  const points = pointsByPlugin.get(plugin);
  return points !== undefined && (point === 'multiPoint' || points.includes(point));
}
