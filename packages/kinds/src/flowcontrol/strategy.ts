import type { FlowSchema, PriorityLevelConfiguration } from '@wherry/api';
import { ageColumn, nameColumn, none, text } from '../strategy/columns.ts';
import { strategyOf } from '../strategy/define.ts';
import { asPrefix, dns1123Subdomain } from '../validation/names.ts';
import { checkConditionTypes, checkFlowSchema, checkPriorityLevel } from './validation.ts';

export const flowSchemaStrategy = strategyOf<FlowSchema>({
  validateName: asPrefix(dns1123Subdomain),
  generation: true,
  check: (findings, { metadata, spec }) => checkFlowSchema(findings, spec, metadata?.name ?? ''),
  statusKeepsMetadata: true,
  checkStatus: (findings, { status }) => checkConditionTypes(findings, status?.conditions),
  columns: [
    nameColumn,
    text('PriorityLevel', ({ spec }) => spec?.priorityLevelConfiguration.name ?? ''),
    text('MatchingPrecedence', ({ spec }) => spec?.matchingPrecedence ?? 0),
    text('DistinguisherMethod', ({ spec }) => spec?.distinguisherMethod?.type ?? none),
    ageColumn,
    text('MissingPL', ({ status }) => {
      return (status?.conditions ?? []).find(({ type }) => type === 'Dangling')?.status ?? '?';
    }),
  ],
});

export const priorityLevelStrategy = strategyOf<PriorityLevelConfiguration>({
  validateName: asPrefix(dns1123Subdomain),
  generation: true,
  check: (findings, { metadata, spec }) => checkPriorityLevel(findings, spec, metadata?.name ?? ''),
  statusKeepsMetadata: true,
  checkStatus: (findings, { status }) => checkConditionTypes(findings, status?.conditions),
  columns: [
    nameColumn,
    text('Type', ({ spec }) => spec?.type ?? ''),
    text('NominalConcurrencyShares', ({ spec }) => spec?.limited?.nominalConcurrencyShares ?? none),
    text('Queues', ({ spec }) => spec?.limited?.limitResponse?.queuing?.queues ?? none),
    text('HandSize', ({ spec }) => spec?.limited?.limitResponse?.queuing?.handSize ?? none),
    text('QueueLengthLimit', ({ spec }) => spec?.limited?.limitResponse?.queuing?.queueLengthLimit ?? none),
    ageColumn,
  ],
});
