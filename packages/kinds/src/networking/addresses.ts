// Upstream: pkg/apis/networking/validation/validation.go, ValidateIPAddress, ValidateServiceCIDR.
import { type IPAddress, resources, type ServiceCIDR } from '@wherry/api';
import { isIpv6, parseCidr, parseIp } from '@wherry/formats';
import { ageColumn, NONE, nameColumn, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { schemaOf } from '../validation/equality.ts';
import { type ErrorList, invalid, required } from '../validation/errors.ts';
import { FIELD_IS_IMMUTABLE, validateDnsSubdomain, validateRequired, validateWith } from '../validation/fields.ts';
import { validateCidr } from '../validation/ip.ts';
import { nonCanonicalCidrMessage, nonCanonicalIpMessage } from '../validation/ip-format.ts';
import { pathSegment } from '../validation/names.ts';

const parentSchema = schemaOf(resources.ipaddresses).field('spec').field('parentRef');

const NOT_AN_ADDRESS = 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)';

export const ipAddressStrategy = defineStrategy<IPAddress>({
  // The name is the IP address, in canonical form.
  validateName: (name) => {
    const problem = parseIp(name) === undefined ? NOT_AN_ADDRESS : nonCanonicalIpMessage(name);
    return problem === undefined ? [] : [problem];
  },
  validateObject: (errors, { spec }) => {
    const parent = spec?.parentRef;
    if (parent === undefined) {
      errors.push(required('spec.parentRef'));
      return;
    }
    if (parent.group) {
      validateDnsSubdomain(errors, parent.group, 'spec.parentRef.group');
    }
    for (const field of ['resource', 'name', 'namespace'] as const) {
      const at = `spec.parentRef.${field}`;
      const isRequired = field === 'resource' || field === 'name';
      if (isRequired && !validateRequired(errors, parent[field], at)) {
        continue;
      }
      validateWith(errors, pathSegment, parent[field] ?? '', at);
    }
  },
  validateChange: (errors, next, old) => {
    const { generateName } = next.metadata ?? {};
    if (generateName && parseIp(generateName) === undefined) {
      errors.push(invalid('metadata.generateName', generateName, NOT_AN_ADDRESS));
    }
    if (!parentSchema.equal(next.spec?.parentRef, old.spec?.parentRef)) {
      errors.push(invalid('spec.parentRef', next.spec?.parentRef, FIELD_IS_IMMUTABLE));
    }
  },
  columns: [
    nameColumn,
    text('ParentRef', ({ spec }) => {
      const parent = spec?.parentRef;
      if (parent === undefined) {
        return NONE;
      }
      const { group, name = '', namespace, resource: plural = '' } = parent;
      const resource = group ? `${plural}.${group}` : plural;
      const names = namespace ? `${namespace}/${name}` : name;
      return `${resource.toLowerCase()}/${names}`;
    }),
    ageColumn,
  ],
});

export const serviceCidrStrategy = defineStrategy<ServiceCIDR>({
  validateObject: (errors, { spec }) => validateCidrs(errors, spec?.cidrs ?? []),
  validationOnUpdate: 'change only',
  statusKeepsMetadata: true,
  // A CIDR of the second family may be added. Existing ones are immutable, because IPs were allocated from them.
  validateChange: (errors, next, old) => {
    const before = old.spec?.cidrs ?? [];
    const after = next.spec?.cidrs ?? [];
    const isAdded = before.length === 1 && after.length === 2;
    if (after.length !== before.length && !isAdded) {
      errors.push(invalid('spec.cidrs', after, FIELD_IS_IMMUTABLE));
      return;
    }
    for (const [index, cidr] of before.entries()) {
      if (after[index] !== cidr) {
        errors.push(invalid(`spec.cidrs[${index}]`, after[index], FIELD_IS_IMMUTABLE));
      }
    }
    if (isAdded) {
      validateCidrs(errors, after);
    }
  },
  columns: [nameColumn, text('CIDRs', ({ spec }) => (spec?.cidrs ?? []).join(',')), ageColumn],
});

function validateCidrs(errors: ErrorList, cidrs: readonly string[]): void {
  if (cidrs.length === 0) {
    errors.push(required('spec.cidrs', 'at least one CIDR required'));
  }
  if (cidrs.length > 2) {
    errors.push(invalid('spec.cidrs', { cidrs }, 'may only hold up to 2 values'));
    return;
  }
  for (const [index, cidr] of cidrs.entries()) {
    const at = `spec.cidrs[${index}]`;
    const problem = validateCidr(errors, cidr, at) ? nonCanonicalCidrMessage(cidr) : undefined;
    if (problem !== undefined) {
      errors.push(invalid(at, cidr, problem));
    }
  }
  if (cidrs.length !== 2 || cidrs.some((cidr) => parseCidr(cidr) === undefined)) {
    return;
  }
  const [first, second] = cidrs.map((cidr) => isIpv6(cidr.split('/')[0] ?? ''));
  if (first !== second) {
    return;
  }
  const detail = 'may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64';
  errors.push(invalid('spec.cidrs', cidrs, detail));
}
