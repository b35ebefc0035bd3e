// Upstream: pkg/registry/flowcontrol/flowschema/strategy.go;
// pkg/registry/flowcontrol/prioritylevelconfiguration/strategy.go.

import type { FlowSchema, PriorityLevelConfiguration } from '@wherry/api';
import { ageColumn, NONE, nameColumn, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { withAllOldMetadata } from '../strategy/old-metadata.ts';
import { forbidden } from '../validation/errors.ts';
import { validateConditionTypes, validateFlowSchema, validatePriorityLevel } from './validation.ts';

const ZERO_SHARES_ANNOTATION = 'flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares';

export const flowSchemaStrategy = defineStrategy<FlowSchema>({
  generation: true,
  validateObject: (errors, { metadata, spec }) => validateFlowSchema(errors, spec, metadata?.name ?? ''),
  prepareForStatus: withAllOldMetadata,
  validateStatus: (errors, { status }) => validateConditionTypes(errors, status?.conditions),
  columns: [
    nameColumn,
    text('PriorityLevel', ({ spec }) => spec?.priorityLevelConfiguration.name ?? ''),
    text('MatchingPrecedence', ({ spec }) => spec?.matchingPrecedence ?? 0),
    text('DistinguisherMethod', ({ spec }) => spec?.distinguisherMethod?.type ?? NONE),
    ageColumn,
    text('MissingPL', ({ status }) => {
      return (status?.conditions ?? []).find(({ type }) => type === 'Dangling')?.status ?? '?';
    }),
  ],
});

export const priorityLevelStrategy = defineStrategy<PriorityLevelConfiguration>({
  generation: true,
  validateObject: (errors, { metadata, spec }) => {
    if (metadata?.annotations?.[ZERO_SHARES_ANNOTATION] !== undefined) {
      errors.push(forbidden('metadata.annotations', `annotation '${ZERO_SHARES_ANNOTATION}' is forbidden`));
    }
    validatePriorityLevel(errors, spec, metadata?.name ?? '');
  },
  prepareForStatus: withAllOldMetadata,
  validateStatus: (errors, { status }) => validateConditionTypes(errors, status?.conditions),
  columns: [
    nameColumn,
    text('Type', ({ spec }) => spec?.type ?? ''),
    text('NominalConcurrencyShares', ({ spec }) => spec?.limited?.nominalConcurrencyShares ?? NONE),
    text('Queues', ({ spec }) => spec?.limited?.limitResponse?.queuing?.queues ?? NONE),
    text('HandSize', ({ spec }) => spec?.limited?.limitResponse?.queuing?.handSize ?? NONE),
    text('QueueLengthLimit', ({ spec }) => spec?.limited?.limitResponse?.queuing?.queueLengthLimit ?? NONE),
    ageColumn,
  ],
});
