import type { Pod } from '@wherry/api';
import { humanDuration } from '@wherry/formats';
import { describeContainers, describeResources } from './container.ts';
import { controllerText, type Describer, describeLabels, describeName } from './describer.ts';
import type { Outline } from './outline.ts';
import { describeSpread, describeTolerations } from './pod-template.ts';
import { timeText } from './times.ts';
import { describeVolumes } from './volumes.ts';

export const describePod: Describer<Pod> = (pod, outline, { nowMs }) => {
  const { spec, status } = pod;
  describeName(outline, pod)
    .field('Priority', spec?.priority)
    .field('Priority Class Name', spec?.priorityClassName)
    .field('Runtime Class Name', spec?.runtimeClassName)
    .field('Service Account', spec?.serviceAccountName)
    .field('Node', spec?.nodeName === undefined ? '<none>' : `${spec.nodeName}/${status?.hostIP ?? ''}`)
    .field('Start Time', timeText(status?.startTime));
  describeLabels(outline, pod);
  describePhase(outline, pod, nowMs);
  outline
    .field('Reason', status?.reason)
    .field('Message', status?.message)
    .field('SeccompProfile', spec?.securityContext?.seccompProfile?.type)
    .field('LocalhostProfile', spec?.securityContext?.seccompProfile?.localhostProfile)
    .field('IP', status?.podIP ?? '');
  const ips = status?.podIPs ?? [];
  if (ips.length === 0) {
    outline.field('IPs', '<none>');
  } else {
    outline.row('IPs:');
    for (const { ip } of ips) {
      outline.inner().field('IP', ip);
    }
  }
  outline.field('Controlled By', controllerText(pod)).field('NominatedNodeName', status?.nominatedNodeName);
  if (spec?.resources !== undefined) {
    outline.block('Resources', (inner) => describeResources(inner, spec.resources));
  }
  describeContainers(outline, 'Init Containers', spec?.initContainers, pod, status?.initContainerStatuses);
  describeContainers(outline, 'Containers', spec?.containers, pod, status?.containerStatuses);
  describeContainers(
    outline,
    'Ephemeral Containers',
    spec?.ephemeralContainers,
    pod,
    status?.ephemeralContainerStatuses,
  );
  describeReadiness(outline, pod);
  describeVolumes(outline, spec?.volumes, false);
  outline.field('QoS Class', status?.qosClass).labels('Node-Selectors', spec?.nodeSelector);
  describeTolerations(outline, spec?.tolerations);
  describeSpread(outline, spec?.topologySpreadConstraints);
};

function describePhase(outline: Outline, { metadata, status }: Pod, nowMs: number): void {
  const isTerminal = status?.phase === 'Failed' || status?.phase === 'Succeeded';
  if (metadata?.deletionTimestamp === undefined || isTerminal) {
    outline.field('Status', status?.phase ?? '');
    return;
  }
  outline
    .field('Status', `Terminating (lasts ${humanDuration(nowMs - Date.parse(metadata.deletionTimestamp))})`)
    .field('Termination Grace Period', `${metadata.deletionGracePeriodSeconds ?? 0}s`);
}

function describeReadiness(outline: Outline, { spec, status }: Pod): void {
  const gates = spec?.readinessGates ?? [];
  const conditions = status?.conditions ?? [];
  if (gates.length > 0) {
    outline.block('Readiness Gates', (inner) => {
      inner.row('Type', 'Status');
      for (const { conditionType } of gates) {
        inner.row(`${conditionType} `, `${conditions.find(({ type }) => type === conditionType)?.status ?? '<none>'} `);
      }
    });
  }
  if (conditions.length === 0) {
    return;
  }
  outline.block('Conditions', (inner) => {
    inner.row('Type', 'Status');
    for (const { type, status: value } of conditions) {
      inner.row(`${type} `, `${value} `);
    }
  });
}
