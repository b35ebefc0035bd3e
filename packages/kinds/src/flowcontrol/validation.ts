// Who is told apart from whom (FlowSchema), and how many may wait at a level (PriorityLevelConfiguration).
import type {
  FlowSchemaSpec,
  LimitedPriorityLevelConfiguration,
  LimitResponse,
  NonResourcePolicyRule,
  PolicyRulesWithSubjects,
  PriorityLevelConfigurationSpec,
  QueuingConfiguration,
  ResourcePolicyRule,
} from '@wherry/api';
import { checkDnsSubdomain, checkName, checkRange, checkRequired, checkSupported } from '../validation/common.ts';
import { semanticEqual } from '../validation/equality.ts';
import { duplicate, type Findings, forbidden, invalid, notSupported, required } from '../validation/errors.ts';
import { dns1123Label } from '../validation/names.ts';
import { mandatoryLevels, mandatorySchemas } from './bootstrap-objects.ts';

type FlowSubject = PolicyRulesWithSubjects['subjects'][number];

/** The level and the schema of requests that never wait. */
const exempt = 'exempt';
const precedenceMax = 10_000;
const queuesMax = 10_000_000;
/** Of the hash by which flows are dealt to queues. */
const hashBits = 60;
const verbs = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'proxy', 'update', 'watch'];
const distinguishers = ['ByNamespace', 'ByUser'];
const positive = 'must be positive';

export function checkFlowSchema(findings: Findings, spec: FlowSchemaSpec | undefined, name: string): void {
  const precedence = spec?.matchingPrecedence ?? 0;
  const at = 'spec.matchingPrecedence';
  if (precedence <= 0) findings.push(invalid(at, precedence, 'must be a positive value'));
  if (precedence > precedenceMax) findings.push(invalid(at, precedence, `must not be greater than ${precedenceMax}`));
  if (precedence === 1 && name !== exempt) {
    findings.push(invalid(at, precedence, "only the schema named 'exempt' may have matchingPrecedence 1"));
  }
  const distinguisher = spec?.distinguisherMethod;
  if (distinguisher !== undefined && !distinguishers.includes(distinguisher.type)) {
    findings.push(notSupported('spec.distinguisherMethod.type', distinguisher, distinguishers));
  }
  const level = spec?.priorityLevelConfiguration?.name ?? '';
  const levelAt = 'spec.priorityLevelConfiguration.name';
  if (checkRequired(findings, level, levelAt, 'must reference a priority level')) {
    checkDnsSubdomain(findings, level, levelAt);
  }
  for (const [index, rule] of (spec?.rules ?? []).entries()) checkRules(findings, rule, `spec.rules[${index}]`);
  const fixed = mandatorySchemas.find(({ metadata }) => metadata?.name === name);
  if (fixed !== undefined && !semanticEqual(spec, fixed.spec)) {
    findings.push(invalid('spec', spec, `spec of '${name}' must equal the fixed value`));
  }
}

export function checkPriorityLevel(
  findings: Findings,
  spec: PriorityLevelConfigurationSpec | undefined,
  name: string,
): void {
  const type = spec?.type ?? '';
  if ((name === exempt) !== (type === 'Exempt')) {
    findings.push(invalid('spec.type', type, "type must be 'Exempt' if and only if `name` is 'exempt'"));
  }
  if (type === 'Exempt') {
    if (spec?.limited !== undefined) {
      findings.push(forbidden('spec.limited', 'must be nil if the type is not Limited'));
    }
    checkShares(findings, spec?.exempt ?? {}, 'spec.exempt');
  } else if (type === 'Limited') {
    if (spec?.exempt !== undefined) findings.push(forbidden('spec.exempt', 'must be nil if the type is Limited'));
    if (spec?.limited === undefined) {
      findings.push(required('spec.limited', 'must not be empty when type is Limited'));
    } else checkLimited(findings, spec.limited, 'spec.limited');
  } else findings.push(notSupported('spec.type', type, ['Exempt', 'Limited']));
  const fixed = mandatoryLevels.find(({ metadata }) => metadata?.name === name)?.spec;
  if (fixed === undefined) return;
  // How much of the server may be lent from what never waits is the administrator's to say.
  const isSame = name === exempt ? semanticEqual({ ...spec, exempt: fixed.exempt }, fixed) : semanticEqual(spec, fixed);
  if (isSame) return;
  const exception = name === exempt ? ' except the spec.exempt field' : '';
  findings.push(invalid('spec', spec, `spec of '${name}'${exception} must equal the fixed value`));
}

export function checkConditionTypes(
  findings: Findings,
  conditions: readonly { readonly type?: string }[] | undefined,
): void {
  const types = new Set<string>();
  for (const [index, { type = '' }] of (conditions ?? []).entries()) {
    const at = `status.conditions[${index}].type`;
    if (types.has(type)) findings.push(duplicate(at, type));
    types.add(type);
    checkRequired(findings, type, at, 'must not be empty');
  }
}

function checkRules(findings: Findings, rule: PolicyRulesWithSubjects, path: string): void {
  if (rule.subjects.length === 0) {
    findings.push(required(`${path}.subjects`, 'subjects must contain at least one value'));
  }
  for (const [index, subject] of rule.subjects.entries()) {
    checkSubject(findings, subject, `${path}.subjects[${index}]`);
  }
  const { nonResourceRules = [], resourceRules = [] } = rule;
  if (resourceRules.length + nonResourceRules.length === 0) {
    findings.push(required(path, 'at least one of resourceRules and nonResourceRules has to be non-empty'));
  }
  for (const [index, each] of resourceRules.entries()) {
    checkResourceRule(findings, each, `${path}.resourceRules[${index}]`);
  }
  for (const [index, each] of nonResourceRules.entries()) {
    checkNonResourceRule(findings, each, `${path}.nonResourceRules[${index}]`);
  }
}

const subjectFields = [
  ['serviceAccount', 'ServiceAccount'],
  ['user', 'User'],
  ['group', 'Group'],
] as const;

function checkSubject(findings: Findings, subject: FlowSubject, path: string): void {
  const own = subjectFields.find(([, kind]) => kind === subject.kind);
  if (own === undefined) {
    findings.push(notSupported(`${path}.kind`, subject.kind, ['Group', 'ServiceAccount', 'User']));
    return;
  }
  const [ownField, ownKind] = own;
  const at = `${path}.${ownField}`;
  const named = subject[ownField];
  if (named === undefined) {
    findings.push(required(at, `${ownField} is required when subject kind is '${ownKind}'`));
  } else if (checkRequired(findings, named.name, `${at}.name`) && ownField === 'serviceAccount' && named.name !== '*') {
    checkDnsSubdomain(findings, named.name, `${at}.name`);
  }
  if (ownField === 'serviceAccount' && subject.serviceAccount !== undefined) {
    const { namespace } = subject.serviceAccount;
    if (checkRequired(findings, namespace, `${at}.namespace`, 'must specify namespace for service account')) {
      checkName(findings, dns1123Label, namespace, `${at}.namespace`);
    }
  }
  for (const [field, kind] of subjectFields) {
    if (field === ownField || subject[field] === undefined) continue;
    findings.push(forbidden(`${path}.${field}`, `${field} is forbidden when subject kind is not '${kind}'`));
  }
}

function checkVerbs(findings: Findings, used: readonly string[], path: string): void {
  if (!checkAlone(findings, used, path, 'verbs must contain at least one value', 'verbs')) return;
  if (!used.every((verb) => verbs.includes(verb))) findings.push(notSupported(path, used, verbs));
}

/** Something, and nothing beside '*'; whether what is left has to be looked at one by one. */
function checkAlone(
  findings: Findings,
  list: readonly string[],
  path: string,
  missing: string,
  plural: string,
): boolean {
  if (list.length === 0) findings.push(required(path, missing));
  else if (list.length > 1 && list.includes('*')) {
    findings.push(invalid(path, list, `if '*' is present, must not specify other ${plural}`));
  }
  return list.length > 0 && !list.includes('*');
}

function checkResourceRule(findings: Findings, rule: ResourcePolicyRule, path: string): void {
  checkVerbs(findings, rule.verbs, `${path}.verbs`);
  const groups = 'resource rules must supply at least one api group';
  checkAlone(findings, rule.apiGroups, `${path}.apiGroups`, groups, 'api groups');
  const resources = 'resource rules must supply at least one resource';
  checkAlone(findings, rule.resources, `${path}.resources`, resources, 'resources');
  const { clusterScope = false, namespaces = [] } = rule;
  if (namespaces.length === 0 && clusterScope) return;
  const at = `${path}.namespaces`;
  const missing = 'resource rules that are not cluster scoped must supply at least one namespace';
  if (!checkAlone(findings, namespaces, at, missing, 'namespaces')) return;
  for (const [index, namespace] of namespaces.entries()) {
    for (const message of dns1123Label(namespace)) {
      const detail = `each member of this list must be '*' or a DNS-1123 label; ${message}`;
      findings.push(invalid(`${at}[${index}]`, namespace, detail));
    }
  }
}

function checkNonResourceRule(findings: Findings, rule: NonResourcePolicyRule, path: string): void {
  checkVerbs(findings, rule.verbs, `${path}.verbs`);
  const at = `${path}.nonResourceURLs`;
  const missing = 'nonResourceURLs must contain at least one value';
  if (!checkAlone(findings, rule.nonResourceURLs, at, missing, 'non-resource URLs')) return;
  for (const [index, url] of rule.nonResourceURLs.entries()) {
    const problem = urlProblem(url);
    if (problem !== undefined) findings.push(invalid(`${at}[${index}]`, url, problem));
  }
}

function urlProblem(url: string): string | undefined {
  if (url === '') return 'must not be empty';
  if (!url.startsWith('/')) return 'must start with slash';
  if (url.includes(' ')) return 'must not contain white-space';
  if (url.includes('//')) return 'must not contain double slash';
  const star = url.indexOf('*');
  const isSuffix = star < 0 || (star === url.length - 1 && url.endsWith('/*'));
  return isSuffix ? undefined : 'wildcard can only do suffix matching';
}

function checkShares(
  findings: Findings,
  shares: Pick<LimitedPriorityLevelConfiguration, 'lendablePercent' | 'nominalConcurrencyShares'>,
  path: string,
): void {
  const { lendablePercent, nominalConcurrencyShares = 0 } = shares;
  if (nominalConcurrencyShares < 0) {
    const detail = 'must be a non-negative integer';
    findings.push(invalid(`${path}.nominalConcurrencyShares`, nominalConcurrencyShares, detail));
  }
  checkRange(findings, lendablePercent, 0, 100, `${path}.lendablePercent`);
}

function checkLimited(findings: Findings, limited: LimitedPriorityLevelConfiguration, path: string): void {
  checkShares(findings, limited, path);
  checkResponse(findings, limited.limitResponse ?? { type: '' }, `${path}.limitResponse`);
  const borrowed = limited.borrowingLimitPercent;
  if (borrowed !== undefined && borrowed < 0) {
    const detail = 'if specified, must be a non-negative integer';
    findings.push(invalid(`${path}.borrowingLimitPercent`, borrowed, detail));
  }
}

function checkResponse(findings: Findings, { queuing, type }: LimitResponse, path: string): void {
  if (!checkSupported(findings, type, ['Queue', 'Reject'], `${path}.type`)) return;
  const at = `${path}.queuing`;
  if (type === 'Reject') {
    if (queuing !== undefined) {
      findings.push(forbidden(at, 'must be nil if limited.limitResponse.type is not Limited'));
    }
  } else if (queuing === undefined) {
    findings.push(required(at, 'must not be empty if limited.limitResponse.type is Limited'));
  } else checkQueuing(findings, queuing, at);
}

function checkQueuing(findings: Findings, queuing: QueuingConfiguration, path: string): void {
  const { handSize = 0, queueLengthLimit = 0, queues = 0 } = queuing;
  if (queueLengthLimit <= 0) findings.push(invalid(`${path}.queueLengthLimit`, queueLengthLimit, positive));
  if (queues <= 0) findings.push(invalid(`${path}.queues`, queues, positive));
  else if (queues > queuesMax) {
    findings.push(invalid(`${path}.queues`, queues, `must not be greater than ${queuesMax}`));
  }
  const at = `${path}.handSize`;
  if (handSize <= 0) findings.push(invalid(at, handSize, positive));
  else if (handSize > queues) {
    findings.push(invalid(at, handSize, `should not be greater than queues (${queues})`));
  } else if (Math.ceil(Math.log2(queues) * handSize) > hashBits) {
    const detail = `required entropy bits of deckSize ${queues} and handSize ${handSize} should not be greater than ${hashBits}`;
    findings.push(invalid(at, handSize, detail));
  }
}
