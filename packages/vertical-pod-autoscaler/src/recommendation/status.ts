import { getCondition } from '@wherry/api';
import type { AutoscalerCondition, AutoscalerStatus, ContainerRecommendation } from '../api/types.ts';

export interface Findings {
  readonly recommendations: readonly ContainerRecommendation[];
  readonly hasPods: boolean;
  /** The ConfigUnsupported message, if the target is unsupported. */
  readonly unsupported: string | undefined;
}

const noPods = { reason: 'NoPodsMatched', message: 'No pods match this VPA object' };

/** @param now in RFC 3339 */
export function statusAfter(before: AutoscalerStatus | undefined, findings: Findings, now: string): AutoscalerStatus {
  const { recommendations, hasPods, unsupported } = findings;
  const isProvided = recommendations.length > 0;
  const conditions: AutoscalerCondition[] = [];
  if (unsupported !== undefined) {
    conditions.push({ type: 'ConfigUnsupported', status: 'True', message: unsupported });
  }
  if (!hasPods) {
    conditions.push({ type: 'NoPodsMatched', status: 'True', ...noPods });
  }
  conditions.push({
    type: 'RecommendationProvided',
    status: isProvided ? 'True' : 'False',
    ...(!isProvided && !hasPods && noPods),
  });
  return {
    conditions: conditions.map((condition) => {
      const previous = getCondition(before?.conditions, condition.type);
      const since = previous?.status === condition.status ? previous.lastTransitionTime : undefined;
      return { ...condition, lastTransitionTime: since ?? now };
    }),
    recommendation: isProvided ? { containerRecommendations: recommendations } : {},
  };
}
