// Upstream: pkg/scheduler/framework/plugins/dynamicresources/dynamicresources.go.
import { claimReferences } from '@wherry/api';
import { claimsOf } from '../devices/pod-claims.ts';
import {
  type DeviceLimits,
  type FilterPlugin,
  labelsChanged,
  type ScorePlugin,
  SKIP,
  scaleByLargest,
} from '../framework/plugin.ts';

const NAME = 'DynamicResources';

/** Checks that the node reaches the devices of the pod's allocated claims, and has devices for its other claims. */
export const dynamicResources = ({ nodeStepsMax }: DeviceLimits): FilterPlugin => ({
  name: NAME,
  isBatchable: ({ pod }) => (pod.spec?.resourceClaims ?? []).length === 0,
  waitsFor({ pod }, view) {
    if (pod.spec?.resourceClaims === undefined) {
      return undefined;
    }
    const claims = claimsOf(pod, view.devices.view);
    return typeof claims === 'string' ? claims : undefined;
  },
  prepare({ pod }, view) {
    if (pod.spec?.resourceClaims === undefined) {
      return SKIP;
    }
    const claims = view.devices.of(pod, nodeStepsMax);
    if (claims.problem !== undefined) {
      return { kind: 'refuse', message: claims.problem };
    }
    const fitAt = (row: number) => {
      const node = view.table.nodes[row];
      return node && claims.fit(node);
    };
    return {
      kind: 'check',
      check(row) {
        const fit = fitAt(row);
        if (fit === undefined || fit.kind === 'allocated') {
          return undefined;
        }
        return { plugin: NAME, reasons: [fit.message], resolvable: false, isError: fit.kind === 'error' };
      },
      explain(row) {
        const fit = fitAt(row);
        return fit?.kind === 'refused' ? fit.details : undefined;
      },
    };
  },
  mayHelp(event, { pod }) {
    if (event.kind === 'node-changed') {
      return labelsChanged(event.node, event.previous);
    }
    if (event.kind !== 'devices-changed') {
      return event.kind === 'node-added';
    }
    return event.claimKey === undefined || claimReferences(pod).some(({ key }) => key === event.claimKey);
  },
});

/** Prefers nodes on which earlier subrequests of `firstAvailable` are met. */
export const dynamicResourcesScore = ({ nodeStepsMax }: DeviceLimits): ScorePlugin => ({
  name: NAME,
  prepare({ pod }, view) {
    const claims = pod.spec?.resourceClaims && view.devices.of(pod, nodeStepsMax);
    if (!claims?.hasAlternatives) {
      return undefined;
    }
    return {
      score(row) {
        const node = view.table.nodes[row];
        return node === undefined ? 0 : claims.score(node);
      },
      normalize: (scores) => scaleByLargest(scores, false),
    };
  },
});
