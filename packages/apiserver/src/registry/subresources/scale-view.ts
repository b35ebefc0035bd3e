// Maps an object to the fields of its Scale. Built-in kinds all use the same fields; a CRD names its own.
import {
  type ApiObject,
  compileLabelSelector,
  formatLabelFilter,
  type LabelSelector,
  labelFilterOf,
} from '@wherry/api';
import type { Json } from '@wherry/formats';
import { readField, type ScaleFields, withField } from '@wherry/kinds';
import type { ServedKind } from '../../resources/served-kind.ts';

export interface ScaleView {
  /** The path of the desired replica count. */
  readonly replicasPath: readonly string[];
  read(object: ApiObject): ScaleValues;
  withReplicas(object: ApiObject, replicas: number): ApiObject;
}

interface ScaleValues {
  /** Undefined if a custom object lacks the field. */
  readonly desired: number | undefined;
  readonly actual: number;
  /** The selector is '' if there is none. */
  readonly selector: string;
}

/** The fields of a built-in kind that a Scale exposes. */
interface Scalable extends ApiObject {
  readonly spec?: { readonly replicas?: number; readonly selector?: LabelSelector | Readonly<Record<string, string>> };
  readonly status?: { readonly replicas?: number };
}

export function scaleViewOf({ custom }: ServedKind): ScaleView {
  return custom?.scale === undefined ? builtInView : customView(custom.scale);
}

const builtInView: ScaleView = {
  replicasPath: ['spec', 'replicas'],
  read: (object) => {
    const { spec, status } = object as Scalable;
    return { desired: spec?.replicas ?? 0, actual: status?.replicas ?? 0, selector: selectorText(spec?.selector) };
  },
  withReplicas: (object, replicas) => ({ ...object, spec: { ...(object as Scalable).spec, replicas } }) as ApiObject,
};

function customView({ specReplicas, statusReplicas, selector }: ScaleFields): ScaleView {
  return {
    replicasPath: specReplicas.names,
    read: (object) => {
      const desired = readField(specReplicas, object);
      const text = selector === undefined ? undefined : readField(selector, object);
      const actual = readField(statusReplicas, object);
      return {
        desired: desired === undefined ? undefined : numberOf(desired),
        actual: numberOf(actual),
        selector: typeof text === 'string' ? text : '',
      };
    },
    withReplicas: (object, replicas) => withField(specReplicas, object, replicas),
  };
}

function numberOf(value: Json | undefined): number {
  return typeof value === 'number' ? value : 0;
}

/** A ReplicationController's selector is a map of labels, the others have LabelSelectors. */
function selectorText(selector: LabelSelector | Readonly<Record<string, string>> | undefined): string {
  if (selector === undefined) {
    return '';
  }
  const isMap = !('matchLabels' in selector) && !('matchExpressions' in selector);
  return formatLabelFilter(
    isMap
      ? labelFilterOf(selector as Readonly<Record<string, string>>)
      : compileLabelSelector(selector as LabelSelector),
  );
}
