// Validation of FlowSchema and PriorityLevelConfiguration.
// Upstream: pkg/apis/flowcontrol/validation/validation.go.
import {
  type FlowSchemaSpec,
  type LimitedPriorityLevelConfiguration,
  type LimitResponse,
  type NonResourcePolicyRule,
  type PolicyRulesWithSubjects,
  type PriorityLevelConfigurationSpec,
  type QueuingConfiguration,
  type ResourcePolicyRule,
  resources,
} from '@wherry/api';
import { schemaOf } from '../validation/equality.ts';
import {
  declared,
  duplicate,
  type ErrorList,
  forbidden,
  invalid,
  notSupported,
  required,
} from '../validation/errors.ts';
import {
  validateDnsSubdomain,
  validateRange,
  validateRequired,
  validateSupported,
  validateWith,
} from '../validation/fields.ts';
import { dns1123Label } from '../validation/names.ts';
import { mandatoryLevels, mandatorySchemas } from './bootstrap-objects.ts';

const flowSpecSchema = schemaOf(resources.flowschemas).field('spec');
const levelSpecSchema = schemaOf(resources.prioritylevelconfigurations).field('spec');

type FlowSubject = PolicyRulesWithSubjects['subjects'][number];

/** The name of the priority level and flow schema whose requests are never queued. */
const EXEMPT = 'exempt';
const PRECEDENCE_MAX = 10_000;
const QUEUES_MAX = 10_000_000;
/** The bits of entropy that shuffle sharding can take from a flow's hash. */
const HASH_BITS = 60;
const verbs = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'proxy', 'update', 'watch'];
const distinguishers = ['ByNamespace', 'ByUser'];
const POSITIVE = 'must be positive';

export function validateFlowSchema(errors: ErrorList, spec: FlowSchemaSpec | undefined, name: string): void {
  const precedence = spec?.matchingPrecedence ?? 0;
  const at = 'spec.matchingPrecedence';
  if (precedence <= 0) {
    errors.push(invalid(at, precedence, 'must be a positive value'));
  }
  if (precedence > PRECEDENCE_MAX) {
    errors.push(invalid(at, precedence, `must not be greater than ${PRECEDENCE_MAX}`));
  }
  if (precedence === 1 && name !== EXEMPT) {
    errors.push(invalid(at, precedence, "only the schema named 'exempt' may have matchingPrecedence 1"));
  }
  const distinguisher = spec?.distinguisherMethod;
  if (distinguisher !== undefined && !distinguishers.includes(distinguisher.type)) {
    errors.push(notSupported('spec.distinguisherMethod.type', distinguisher, distinguishers));
  }
  const level = spec?.priorityLevelConfiguration?.name ?? '';
  const levelAt = 'spec.priorityLevelConfiguration.name';
  if (validateRequired(errors, level, levelAt, 'must reference a priority level')) {
    validateDnsSubdomain(errors, level, levelAt);
  }
  for (const [index, rule] of (spec?.rules ?? []).entries()) {
    validateRules(errors, rule, `spec.rules[${index}]`);
  }
  const mandatory = mandatorySchemas.find(({ metadata }) => metadata?.name === name);
  if (mandatory !== undefined && !flowSpecSchema.equal(spec, mandatory.spec)) {
    errors.push(invalid('spec', spec, `spec of '${name}' must equal the fixed value`));
  }
}

export function validatePriorityLevel(
  errors: ErrorList,
  spec: PriorityLevelConfigurationSpec | undefined,
  name: string,
): void {
  const type = spec?.type ?? '';
  if ((name === EXEMPT) !== (type === 'Exempt')) {
    errors.push(invalid('spec.type', type, "must be 'Exempt' if and only if `name` is 'exempt'"));
  }
  if (type === 'Exempt') {
    validateShares(errors, spec?.exempt ?? {}, 'spec.exempt');
  } else if (spec?.exempt !== undefined) {
    errors.push(declared(forbidden('spec.exempt', '')));
  }
  if (type !== 'Limited') {
    if (spec?.limited !== undefined) {
      errors.push(declared(forbidden('spec.limited', '')));
    }
  } else if (spec?.limited === undefined) {
    errors.push(declared(required('spec.limited')));
  } else {
    validateLimited(errors, spec.limited, 'spec.limited');
  }
  validateType(errors, type, ['Exempt', 'Limited'], 'spec.type');
  const mandatory = mandatoryLevels.find(({ metadata }) => metadata?.name === name)?.spec;
  if (mandatory === undefined) {
    return;
  }
  // An administrator may change `spec.exempt` of the exempt level, and nothing else.
  const isSame =
    name === EXEMPT
      ? levelSpecSchema.equal({ ...spec, exempt: mandatory.exempt ?? {} }, mandatory)
      : levelSpecSchema.equal(spec, mandatory);
  if (isSame) {
    return;
  }
  const exception = name === EXEMPT ? " except the 'spec.exempt' field" : '';
  errors.push(invalid('spec', spec, `spec of '${name}'${exception} must equal the fixed value`));
}

export function validateConditionTypes(
  errors: ErrorList,
  conditions: readonly { readonly type?: string }[] | undefined,
): void {
  const types = new Set<string>();
  for (const [index, { type = '' }] of (conditions ?? []).entries()) {
    const at = `status.conditions[${index}].type`;
    if (types.has(type)) {
      errors.push(duplicate(at, type));
    }
    types.add(type);
    validateRequired(errors, type, at);
  }
}

function validateRules(errors: ErrorList, rule: PolicyRulesWithSubjects, path: string): void {
  if (rule.subjects.length === 0) {
    errors.push(required(`${path}.subjects`, 'subjects must contain at least one value'));
  }
  for (const [index, subject] of rule.subjects.entries()) {
    validateSubject(errors, subject, `${path}.subjects[${index}]`);
  }
  const { nonResourceRules = [], resourceRules = [] } = rule;
  if (resourceRules.length + nonResourceRules.length === 0) {
    errors.push(required(path, 'at least one of resourceRules and nonResourceRules has to be non-empty'));
  }
  for (const [index, each] of resourceRules.entries()) {
    validateResourceRule(errors, each, `${path}.resourceRules[${index}]`);
  }
  for (const [index, each] of nonResourceRules.entries()) {
    validateNonResourceRule(errors, each, `${path}.nonResourceRules[${index}]`);
  }
}

const subjectFields = [
  ['serviceAccount', 'ServiceAccount'],
  ['user', 'User'],
  ['group', 'Group'],
] as const;

function validateSubject(errors: ErrorList, subject: FlowSubject, path: string): void {
  const match = subjectFields.find(([, kind]) => kind === subject.kind);
  if (match === undefined) {
    errors.push(notSupported(`${path}.kind`, subject.kind, ['Group', 'ServiceAccount', 'User']));
    return;
  }
  const [kindField, subjectKind] = match;
  const at = `${path}.${kindField}`;
  const named = subject[kindField];
  if (named === undefined) {
    errors.push(required(at, `${kindField} is required when subject kind is '${subjectKind}'`));
  } else if (
    validateRequired(errors, named.name, `${at}.name`) &&
    kindField === 'serviceAccount' &&
    named.name !== '*'
  ) {
    validateDnsSubdomain(errors, named.name, `${at}.name`);
  }
  if (kindField === 'serviceAccount' && subject.serviceAccount !== undefined) {
    const { namespace } = subject.serviceAccount;
    if (validateRequired(errors, namespace, `${at}.namespace`, 'must specify namespace for service account')) {
      validateWith(errors, dns1123Label, namespace, `${at}.namespace`);
    }
  }
  for (const [field, kind] of subjectFields) {
    if (field === kindField || subject[field] === undefined) {
      continue;
    }
    errors.push(forbidden(`${path}.${field}`, `${field} is forbidden when subject kind is not '${kind}'`));
  }
}

function validateVerbs(errors: ErrorList, used: readonly string[], path: string): void {
  if (!validateWildcardList(errors, used, path, 'verbs must contain at least one value', 'verbs')) {
    return;
  }
  if (!used.every((verb) => verbs.includes(verb))) {
    errors.push(notSupported(path, used, verbs));
  }
}

/** The list is not empty, and a '*' is its only entry. Returns whether it has entries to validate individually. */
function validateWildcardList(
  errors: ErrorList,
  list: readonly string[],
  path: string,
  missing: string,
  plural: string,
): boolean {
  if (list.length === 0) {
    errors.push(required(path, missing));
  } else if (list.length > 1 && list.includes('*')) {
    errors.push(invalid(path, list, `if '*' is present, must not specify other ${plural}`));
  }
  return list.length > 0 && !list.includes('*');
}

function validateResourceRule(errors: ErrorList, rule: ResourcePolicyRule, path: string): void {
  validateVerbs(errors, rule.verbs, `${path}.verbs`);
  const groups = 'resource rules must supply at least one api group';
  validateWildcardList(errors, rule.apiGroups, `${path}.apiGroups`, groups, 'api groups');
  const resources = 'resource rules must supply at least one resource';
  validateWildcardList(errors, rule.resources, `${path}.resources`, resources, 'resources');
  const { clusterScope = false, namespaces = [] } = rule;
  if (namespaces.length === 0 && clusterScope) {
    return;
  }
  const at = `${path}.namespaces`;
  const missing = 'resource rules that are not cluster scoped must supply at least one namespace';
  if (!validateWildcardList(errors, namespaces, at, missing, 'namespaces')) {
    return;
  }
  for (const [index, namespace] of namespaces.entries()) {
    for (const message of dns1123Label(namespace)) {
      const detail = `each member of this list must be '*' or a DNS-1123 label; ${message}`;
      errors.push(invalid(`${at}[${index}]`, namespace, detail));
    }
  }
}

function validateNonResourceRule(errors: ErrorList, rule: NonResourcePolicyRule, path: string): void {
  validateVerbs(errors, rule.verbs, `${path}.verbs`);
  const at = `${path}.nonResourceURLs`;
  const missing = 'nonResourceURLs must contain at least one value';
  if (!validateWildcardList(errors, rule.nonResourceURLs, at, missing, 'non-resource URLs')) {
    return;
  }
  for (const [index, url] of rule.nonResourceURLs.entries()) {
    const problem = urlProblem(url);
    if (problem !== undefined) {
      errors.push(invalid(`${at}[${index}]`, url, problem));
    }
  }
}

function urlProblem(url: string): string | undefined {
  if (url === '') {
    return 'must not be empty';
  }
  if (!url.startsWith('/')) {
    return 'must start with slash';
  }
  if (url.includes(' ')) {
    return 'must not contain white-space';
  }
  if (url.includes('//')) {
    return 'must not contain double slash';
  }
  const star = url.indexOf('*');
  const isSuffix = star < 0 || (star === url.length - 1 && url.endsWith('/*'));
  return isSuffix ? undefined : 'wildcard can only do suffix matching';
}

function validateShares(
  errors: ErrorList,
  shares: Pick<LimitedPriorityLevelConfiguration, 'lendablePercent' | 'nominalConcurrencyShares'>,
  path: string,
): void {
  const { lendablePercent, nominalConcurrencyShares = 0 } = shares;
  if (nominalConcurrencyShares < 0) {
    const detail = 'must be a non-negative integer';
    errors.push(invalid(`${path}.nominalConcurrencyShares`, nominalConcurrencyShares, detail));
  }
  validateRange(errors, lendablePercent, 0, 100, `${path}.lendablePercent`);
}

function validateLimited(errors: ErrorList, limited: LimitedPriorityLevelConfiguration, path: string): void {
  validateShares(errors, limited, path);
  validateResponse(errors, limited.limitResponse ?? { type: '' }, `${path}.limitResponse`);
  const borrowed = limited.borrowingLimitPercent;
  if (borrowed !== undefined && borrowed < 0) {
    const detail = 'if specified, must be a non-negative integer';
    errors.push(invalid(`${path}.borrowingLimitPercent`, borrowed, detail));
  }
}

function validateResponse(errors: ErrorList, { queuing, type }: LimitResponse, path: string): void {
  const at = `${path}.queuing`;
  if (type !== 'Queue') {
    if (queuing !== undefined) {
      errors.push(declared(forbidden(at, '')));
    }
  } else if (queuing === undefined) {
    errors.push(declared(required(at)));
  } else {
    validateQueuing(errors, queuing, at);
  }
  validateType(errors, type, ['Queue', 'Reject'], `${path}.type`);
}

function validateType(errors: ErrorList, type: string, types: readonly string[], path: string): void {
  if (type === '') {
    errors.push(declared(required(path)));
  } else {
    validateSupported(errors, type, types, path);
  }
}

function validateQueuing(errors: ErrorList, queuing: QueuingConfiguration, path: string): void {
  const { handSize = 0, queueLengthLimit = 0, queues = 0 } = queuing;
  if (queueLengthLimit <= 0) {
    errors.push(invalid(`${path}.queueLengthLimit`, queueLengthLimit, POSITIVE));
  }
  if (queues <= 0) {
    errors.push(invalid(`${path}.queues`, queues, POSITIVE));
  } else if (queues > QUEUES_MAX) {
    errors.push(invalid(`${path}.queues`, queues, `must not be greater than ${QUEUES_MAX}`));
  }
  const at = `${path}.handSize`;
  if (handSize <= 0) {
    errors.push(invalid(at, handSize, POSITIVE));
  } else if (handSize > queues) {
    errors.push(invalid(at, handSize, `should not be greater than queues (${queues})`));
  } else if (Math.ceil(Math.log2(queues) * handSize) > HASH_BITS) {
    const detail = `required entropy bits of deckSize ${queues} and handSize ${handSize} should not be greater than ${HASH_BITS}`;
    errors.push(invalid(at, handSize, detail));
  }
}
