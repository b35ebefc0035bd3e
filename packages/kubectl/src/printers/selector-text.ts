import { compileLabelSelector, formatLabelFilter, type LabelSelector, type Labels, labelFilterOf } from '@wherry/api';

/** The string form of a workload's LabelSelector, or of the plain label map that a Service has. */
export function selectorText(selector: LabelSelector | Labels = {}): string {
  return formatLabelFilter(isLabelSelector(selector) ? compileLabelSelector(selector) : labelFilterOf(selector));
}

function isLabelSelector(selector: LabelSelector | Labels): selector is LabelSelector {
  return typeof selector.matchLabels === 'object' || Array.isArray(selector.matchExpressions);
}
