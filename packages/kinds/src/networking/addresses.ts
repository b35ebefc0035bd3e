import type { IPAddress, ServiceCIDR } from '@wherry/api';
import { isIpv6, parseCidr, parseIp } from '@wherry/formats';
import { ageColumn, nameColumn, none, text } from '../strategy/columns.ts';
import { strategyOf } from '../strategy/define.ts';
import { checkName, checkRequired, fieldIsImmutable } from '../validation/common.ts';
import { semanticEqual } from '../validation/equality.ts';
import { type Findings, invalid, required } from '../validation/errors.ts';
import { checkCidr } from '../validation/ip.ts';
import { cidrFormProblem, formProblem } from '../validation/ip-format.ts';
import { asPrefix, dns1123Subdomain, pathSegment } from '../validation/names.ts';

const notAnAddress = 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)';

export const ipAddressStrategy = strategyOf<IPAddress>({
  // The name is the address.
  validateName: (name) => {
    const problem = parseIp(name) === undefined ? notAnAddress : formProblem(name);
    return problem === undefined ? [] : [problem];
  },
  check: (findings, { spec }) => {
    const parent = spec?.parentRef;
    if (parent === undefined) {
      findings.push(required('spec.parentRef', ''));
      return;
    }
    for (const field of ['group', 'resource', 'name', 'namespace'] as const) {
      const at = `spec.parentRef.${field}`;
      const isNeeded = field === 'resource' || field === 'name';
      if (isNeeded && !checkRequired(findings, parent[field], at)) continue;
      checkName(findings, pathSegment, parent[field] ?? '', at);
    }
  },
  checkUpdate: (findings, next, old) => {
    const { generateName } = next.metadata ?? {};
    if (generateName && parseIp(generateName) === undefined) {
      findings.push(invalid('metadata.generateName', generateName, notAnAddress));
    }
    if (!semanticEqual(next.spec?.parentRef, old.spec?.parentRef)) {
      findings.push(invalid('spec.parentRef', next.spec?.parentRef, fieldIsImmutable));
    }
  },
  columns: [
    nameColumn,
    text('ParentRef', ({ spec }) => {
      const parent = spec?.parentRef;
      if (parent === undefined) return none;
      const { group, name = '', namespace, resource: plural = '' } = parent;
      const resource = group ? `${plural}.${group}` : plural;
      const names = namespace ? `${namespace}/${name}` : name;
      return `${resource.toLowerCase()}/${names}`;
    }),
    ageColumn,
  ],
});

export const serviceCidrStrategy = strategyOf<ServiceCIDR>({
  validateName: asPrefix(dns1123Subdomain),
  acceptsStatus: 'always',
  check: (findings, { spec }) => checkCidrs(findings, spec?.cidrs ?? []),
  checksOnUpdate: 'changes only',
  statusKeepsMetadata: true,
  // A second family may be added; nothing that addresses came from may go.
  checkUpdate: (findings, next, old) => {
    const before = old.spec?.cidrs ?? [];
    const after = next.spec?.cidrs ?? [];
    const isAdded = before.length === 1 && after.length === 2;
    if (after.length !== before.length && !isAdded) {
      findings.push(invalid('spec.cidrs', after, fieldIsImmutable));
      return;
    }
    for (const [index, cidr] of before.entries()) {
      if (after[index] !== cidr) findings.push(invalid(`spec.cidrs[${index}]`, after[index], fieldIsImmutable));
    }
    if (isAdded) checkCidrs(findings, after);
  },
  columns: [nameColumn, text('CIDRs', ({ spec }) => (spec?.cidrs ?? []).join(',')), ageColumn],
});

function checkCidrs(findings: Findings, cidrs: readonly string[]): void {
  if (cidrs.length === 0) findings.push(required('spec.cidrs', 'at least one CIDR required'));
  if (cidrs.length > 2) findings.push(invalid('spec', cidrs, 'may only hold up to 2 values'));
  for (const [index, cidr] of cidrs.entries()) {
    const at = `spec.cidrs[${index}]`;
    const problem = checkCidr(findings, cidr, at) ? cidrFormProblem(cidr) : undefined;
    if (problem !== undefined) findings.push(invalid(at, cidr, problem));
  }
  if (cidrs.length !== 2 || cidrs.some((cidr) => parseCidr(cidr) === undefined)) return;
  const [first, second] = cidrs.map((cidr) => isIpv6(cidr.split('/')[0] ?? ''));
  if (first !== second) return;
  const detail = 'may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64';
  findings.push(invalid('spec.cidrs', cidrs, detail));
}
