// Upstream: vertical-pod-autoscaler/pkg/recommender/logic/recommender.go and estimator.go.
import { quantityOf, quantityOfMilli } from '@wherry/api';
import type { ContainerRecommendation, Quantities, VerticalPodAutoscaler } from '../api/types.ts';
import type { ContainerHistory } from '../history/container-history.ts';
import { bound, policyOf } from './policy.ts';

type Estimated = 'cpu' | 'memory';
type Bound = 'target' | 'lowerBound' | 'upperBound';

export interface EstimateSettings {
  /** The fraction of the usage that is added as a safety margin. */
  readonly marginFraction: number;
  /** The minimum for a whole pod, in millicores and bytes. */
  readonly podMinimum: Readonly<Record<Estimated, number>>;
  /** Each percentile is a fraction from 0 to 1. */
  readonly percentiles: Readonly<Record<Estimated, Readonly<Record<Bound, number>>>>;
  /** With a history of this length, the upper bound is twice its percentile. */
  readonly confidenceIntervalMs: Readonly<Record<Estimated, number>>;
  /** Amounts are rounded up to multiples of these, in millicores and bytes. */
  readonly rounding: Readonly<Record<Estimated, number>>;
  /** Applies if the autoscaler's policy sets no maxAllowed. */
  readonly maxAllowed: Quantities;
}

/** Stands for an unlimited upper bound when there is no history. */
const AMOUNT_MAX = 1e14;
const MINUTE_MS = 60_000;

/** Computes the recommendation for each container from its history, sorted by container name. */
export function recommend(
  autoscaler: VerticalPodAutoscaler,
  histories: ReadonlyMap<string, ContainerHistory>,
  settings: EstimateSettings,
): readonly ContainerRecommendation[] {
  const estimated = [...histories]
    .filter(([name, { samples }]) => samples > 0 && policyOf(autoscaler, name)?.mode !== 'Off')
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return estimated.map(([containerName, history]) => {
    const policy = policyOf(autoscaler, containerName);
    const controlled = policy?.controlledResources ?? ['cpu', 'memory'];
    const amountsFor = (field: Bound): Quantities => {
      const amount = (resource: Estimated) => estimate(history, resource, field, settings, estimated.length);
      return {
        ...(controlled.includes('cpu') && { cpu: quantityOfMilli(amount('cpu')) }),
        ...(controlled.includes('memory') && { memory: quantityOf(amount('memory')) }),
      };
    };
    const allowed = (amounts: Quantities) =>
      bound(amounts, policy?.minAllowed, { ...settings.maxAllowed, ...policy?.maxAllowed }).amounts;
    const uncappedTarget = amountsFor('target');
    return {
      containerName,
      target: allowed(uncappedTarget),
      lowerBound: allowed(amountsFor('lowerBound')),
      upperBound: allowed(amountsFor('upperBound')),
      uncappedTarget,
    };
  });
}

/**
 * Returns the estimate in millicores or bytes.
 * @param containers the number of containers that share the pod's minimum
 */
function estimate(
  history: ContainerHistory,
  resource: Estimated,
  field: Bound,
  settings: EstimateSettings,
  containers: number,
): number {
  const share = settings.percentiles[resource][field];
  const used = Math.trunc(
    resource === 'cpu' ? history.cpu.percentile(share) * 1000 : history.memoryPeaks.percentile(share),
  );
  const withMargin = used + Math.trunc(used * settings.marginFraction);
  const factor = confidenceFactor(field, confidence(history, settings.confidenceIntervalMs[resource]));
  const amount = withMargin === 0 ? 0 : Math.min(Math.trunc(withMargin * factor), AMOUNT_MAX);
  const unit = settings.rounding[resource];
  return Math.ceil(Math.max(amount, Math.trunc(settings.podMinimum[resource] / containers)) / unit) * unit;
}

/** 1 for a full interval with one sample a minute; less if the history is shorter or sparser. */
function confidence({ firstSampleMs = 0, lastSampleMs = 0, samples }: ContainerHistory, intervalMs: number): number {
  return Math.min(lastSampleMs - firstSampleMs, samples * MINUTE_MS) / intervalMs;
}

/** Lower confidence widens the bounds within which a pod is not updated. */
function confidenceFactor(field: Bound, confidenceLevel: number): number {
  switch (field) {
    case 'target':
      return 1;
    case 'lowerBound':
      return (1 + 0.001 / confidenceLevel) ** -2;
    case 'upperBound':
      return 1 + 1 / confidenceLevel;
  }
}
