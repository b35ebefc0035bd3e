import type { Clock, Logger } from '@wherry/daemon';
import type { Authorizer } from '../../auth/authorizer.ts';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { MatchConditions } from '../matching/conditions.ts';
import type { Parameters } from './parameters.ts';

/** The dependencies of both policy plugins. */
export interface PolicyDependencies {
  readonly reader: ObjectReader;
  readonly authorizer: Authorizer;
  readonly conditions: MatchConditions;
  readonly parameters: Parameters;
  readonly clock: Clock;
  readonly logger: Logger;
}
