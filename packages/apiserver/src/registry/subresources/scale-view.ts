// Where an object keeps what its Scale shows: built-in kinds all in the same fields, custom ones where they say.
import {
  type ApiObject,
  compileLabelSelector,
  formatLabelFilter,
  internalError,
  type LabelSelector,
  labelFilterOf,
} from '@wherry/api';
import type { Json } from '@wherry/formats';
import { readField, type ScaleFields, withField } from '@wherry/kinds';
import type { ServedKind } from '../../resources/served-kind.ts';

export interface ScaleView {
  /** Names that lead to the wanted number. */
  readonly replicasPath: readonly string[];
  /** @throws StatusError InternalError for an object that does not say how many there should be */
  read(object: ApiObject): Shown;
  withReplicas(object: ApiObject, replicas: number): ApiObject;
}

interface Shown {
  readonly wanted: number;
  readonly present: number;
  /** '' for none. */
  readonly selector: string;
}

/** The parts of a built-in kind that a Scale shows. */
interface Scalable extends ApiObject {
  readonly spec?: { readonly replicas?: number; readonly selector?: LabelSelector | Readonly<Record<string, string>> };
  readonly status?: { readonly replicas?: number };
}

export function scaleViewOf({ custom }: ServedKind): ScaleView {
  return custom?.scale === undefined ? ofBuiltIn : ofCustom(custom.scale);
}

const ofBuiltIn: ScaleView = {
  replicasPath: ['spec', 'replicas'],
  read: (object) => {
    const { spec, status } = object as Scalable;
    return { wanted: spec?.replicas ?? 0, present: status?.replicas ?? 0, selector: selectorText(spec?.selector) };
  },
  withReplicas: (object, replicas) => ({ ...object, spec: { ...(object as Scalable).spec, replicas } }) as ApiObject,
};

function ofCustom({ specReplicas, statusReplicas, selector }: ScaleFields): ScaleView {
  return {
    replicasPath: specReplicas.names,
    read: (object) => {
      const wanted = readField(specReplicas, object);
      if (wanted === undefined) throw internalError(`the spec replicas field "${specReplicas.path}" does not exist`);
      const text = selector === undefined ? undefined : readField(selector, object);
      const present = readField(statusReplicas, object);
      return { wanted: numberOf(wanted), present: numberOf(present), selector: typeof text === 'string' ? text : '' };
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
