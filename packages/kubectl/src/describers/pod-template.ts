import type { PodTemplateSpec, Toleration, TopologySpreadConstraint } from '@wherry/api';
import { byBytes } from '@wherry/formats';
import { describeContainers } from './container.ts';
import { selectorOrNone } from './describer.ts';
import type { Outline } from './outline.ts';
import { describeVolumes } from './volumes.ts';

/** The Pod Template section of a workload. */
export function describeTemplate(outline: Outline, template: PodTemplateSpec | undefined): void {
  outline.block('Pod Template', (inner) => {
    if (template === undefined) {
      inner.row('<unset>');
      return;
    }
    const { metadata, spec } = template;
    inner.labels('Labels', metadata?.labels);
    if (Object.keys(metadata?.annotations ?? {}).length > 0) {
      inner.annotations('Annotations', metadata?.annotations);
    }
    inner.field('Service Account', spec?.serviceAccountName);
    describeContainers(inner, 'Init Containers', spec?.initContainers);
    describeContainers(inner, 'Containers', spec?.containers);
    describeVolumes(inner, spec?.volumes, true);
    describeSpread(inner, spec?.topologySpreadConstraints);
    inner.field('Priority Class Name', spec?.priorityClassName);
    inner.labels('Node-Selectors', spec?.nodeSelector);
    describeTolerations(inner, spec?.tolerations);
  });
}

export function describeSpread(outline: Outline, constraints: readonly TopologySpreadConstraint[] = []): void {
  const texts = constraints
    .toSorted((a, b) => byBytes(a.topologyKey, b.topologyKey))
    .map(({ topologyKey, whenUnsatisfiable, maxSkew, labelSelector }) => {
      const selector = labelSelector === undefined ? '' : ` for selector ${selectorOrNone(labelSelector)}`;
      return `${topologyKey}:${whenUnsatisfiable} when max skew ${maxSkew} is exceeded${selector}`;
    });
  if (texts.length > 0) {
    outline.list('Topology Spread Constraints', texts);
  }
}

export function describeTolerations(outline: Outline, tolerations: readonly Toleration[] = []): void {
  const ordered = tolerations.toSorted((a, b) => byBytes(a.key ?? '', b.key ?? ''));
  outline.list('Tolerations', ordered.map(tolerationText));
}

function tolerationText({ key = '', operator, value = '', effect = '', tolerationSeconds }: Toleration): string {
  let text = `${key}${value === '' ? '' : `=${value}`}${effect === '' ? '' : `:${effect}`}`;
  if (operator === 'Exists' && value === '') {
    text += key !== '' || effect !== '' ? ' op=Exists' : 'op=Exists';
  }
  return tolerationSeconds === undefined ? text : `${text} for ${tolerationSeconds}s`;
}
