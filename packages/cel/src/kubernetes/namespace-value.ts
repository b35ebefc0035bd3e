import type { Namespace } from '@wherry/api';
import { declareSchema, type Schema } from '../schema/declaration.ts';
import { fromJson } from '../schema/json.ts';
import type { Value } from '../values/value.ts';

const TIME: Schema = { type: 'string', format: 'date-time' };

/** Only the timestamps need a schema, to distinguish them from strings. */
const TIMES = declareSchema({
  type: 'object',
  properties: {
    metadata: { type: 'object', properties: { creationTimestamp: TIME, deletionTimestamp: TIME } },
    status: {
      type: 'object',
      properties: {
        conditions: { type: 'array', items: { type: 'object', properties: { lastTransitionTime: TIME } } },
      },
    },
  },
});

/** The variable `namespaceObject`. */
export const namespaceValue = (namespace: Namespace): Value => fromJson(namespace, TIMES);
