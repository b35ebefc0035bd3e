import type { ExpressionWarning, ValidatingAdmissionPolicy } from '@wherry/api';
import { admissionEnvironment, DYN, type Environment, type Type } from '@wherry/cel';
import type { Kind } from './schemas.ts';

/** At most this many matched types are checked, as upstream. */
const TYPES_MAX = 10;

export interface GroupVersionResource {
  readonly group: string;
  readonly version: string;
  readonly resource: string;
}

/** The resources that a policy matches by name. Wildcards and subresources are skipped. */
export function namedResources({ spec }: ValidatingAdmissionPolicy): readonly GroupVersionResource[] {
  return (spec?.matchConstraints?.resourceRules ?? []).flatMap(
    ({ apiGroups = [], apiVersions = [], resources = [] }) => {
      if ([...apiGroups, ...apiVersions].includes('*')) {
        return [];
      }
      const named = resources.filter((resource) => !/[*/]/.test(resource)).sort();
      return [...apiGroups]
        .sort()
        .flatMap((group) =>
          [...apiVersions].sort().flatMap((version) => named.map((resource) => ({ group, version, resource }))),
        );
    },
  );
}

/** The kinds without duplicates, in upstream's order. */
export function kindsToCheck(kinds: readonly Kind[]): readonly Kind[] {
  const distinct = new Map(kinds.slice(0, TYPES_MAX).map((kind) => [formatKind(kind), kind]));
  const order = ({ group, version, kind }: Kind): string => [group, version, kind].join('\0');
  return [...distinct.values()].sort((left, right) => (order(left) < order(right) ? -1 : 1));
}

const formatKind = ({ group, version, kind }: Kind): string => `${group}/${version}, Kind=${kind}`;

export interface CheckedKind {
  readonly kind: Kind;
  readonly type: Type;
}

/** Type errors of the policy's expressions against each kind. They are warnings: the policy still applies. */
export function typeWarnings(
  { spec }: ValidatingAdmissionPolicy,
  kinds: readonly CheckedKind[],
  params: Type | undefined,
): readonly ExpressionWarning[] {
  const environments = kinds.map(({ kind, type }) => {
    const known = { object: type, authorizer: true, ...(params !== undefined && { params }) };
    const variables = new Map<string, Type>();
    for (const { name, expression } of spec?.variables ?? []) {
      const compiled = admissionEnvironment({ ...known, variables }).compile(expression);
      variables.set(name, 'program' in compiled ? compiled.program.type : DYN);
    }
    return { kind, environment: admissionEnvironment({ ...known, variables }) };
  });
  return (spec?.validations ?? []).flatMap(({ expression, messageExpression = '' }, index) => {
    const fieldRef = `spec.validations[${index}]`;
    const message =
      messageExpression === '' ? [] : warningsAt(`${fieldRef}.messageExpression`, messageExpression, environments);
    return [...warningsAt(`${fieldRef}.expression`, expression, environments), ...message];
  });
}

function warningsAt(
  fieldRef: string,
  expression: string,
  environments: readonly { readonly kind: Kind; readonly environment: Environment }[],
): readonly ExpressionWarning[] {
  const found = environments.flatMap(({ kind, environment }) => {
    const compiled = environment.compile(expression);
    return 'issues' in compiled ? [`${formatKind(kind)}: ${compiled.issues}\n`] : [];
  });
  return found.length === 0 ? [] : [{ fieldRef, warning: found.join('\n') }];
}
