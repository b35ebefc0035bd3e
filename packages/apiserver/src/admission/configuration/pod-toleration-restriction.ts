// Upstream: config.go and validation.go in plugin/pkg/admission/podtolerationrestriction.
import { aggregateText, type Toleration } from '@wherry/api';
import { decodeFields, decodeTypedFile, parseTypedFile, type Source, type Warn } from '@wherry/client';
import { parseJson } from '@wherry/formats';
import { validateTolerations } from '@wherry/kinds';

/** The tolerations that apply to namespaces without an annotation of their own. */
export interface ClusterTolerations {
  readonly default?: readonly Toleration[];
  readonly whitelist?: readonly Toleration[];
}

const tolerations = [
  { key: 'string', operator: 'string', value: 'string', effect: 'string', tolerationSeconds: 'int64' },
] as const;
const format = {
  forms: [{ apiVersion: 'podtolerationrestriction.admission.k8s.io/v1alpha1', kind: 'Configuration' }],
  shape: { default: tolerations, whitelist: tolerations },
} as const;

/** @throws Error that names each wrong field */
export function readClusterTolerations(source: Source, warn: Warn): ClusterTolerations {
  const configured = decodeTypedFile(parseTypedFile(source), format, warn) as ClusterTolerations;
  const errors: Parameters<typeof validateTolerations>[0] = [];
  validateTolerations(errors, configured.default, 'default');
  validateTolerations(errors, configured.whitelist, 'whitelist');
  if (errors.length > 0) {
    throw new Error(`invalid config: ${aggregateText(errors)}`);
  }
  return configured;
}

/**
 * Reads the annotation of a namespace.
 * @throws Error unless it is empty or a list of tolerations in JSON
 */
export function parseTolerations(text: string): readonly Toleration[] {
  if (text === '') {
    return [];
  }
  return decodeFields({ value: parseJson(text), repeatedKeys: undefined }, tolerations, true).fields as Toleration[];
}
