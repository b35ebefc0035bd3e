// Upstream: pkg/apis/networking/validation/validation.go, ValidateIngressCreate, ValidateIngressClass.
import {
  type HTTPIngressPath,
  type Ingress,
  type IngressBackend,
  type IngressClass,
  type IngressRule,
  type IngressSpec,
  isMarkedDefault,
  resources,
} from '@wherry/api';
import { parseIp } from '@wherry/formats';
import { ingressPointsText, ingressPointWarnings, validateIngressPoints } from '../core/service/load-balancer.ts';
import { ageColumn, NONE, nameColumn, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { schemaOf } from '../validation/equality.ts';
import { type ErrorList, forbidden, invalid, notSupported, required, tooLong } from '../validation/errors.ts';
import {
  validateDnsSubdomain,
  validateImmutable,
  validatePortNumber,
  validateRequired,
  validateSupported,
  validateWith,
} from '../validation/fields.ts';
import { dns1123Label, dns1123Subdomain, pathSegment, portName, wildcardSubdomain } from '../validation/names.ts';
import { validateDomainPath } from '../validation/signer-names.ts';

const controllerSchema = schemaOf(resources.ingressclasses).field('spec').field('controller');

const CLASS_ANNOTATION = 'kubernetes.io/ingress.class';
const pathTypes = ['Exact', 'ImplementationSpecific', 'Prefix'];
const invalidSequences = ['//', '/./', '/../', '%2f', '%2F'];
const invalidSuffixes = ['/..', '/.'];
const CONTROLLER_LENGTH_MAX = 250;
const SHOWN_MAX = 3;

export const ingressStrategy = defineStrategy<Ingress>({
  generation: true,
  validateObject: (errors, ingress) => validateIngressSpec(errors, ingress.spec ?? {}),
  validateCreate: (errors, ingress) => {
    const annotated = ingress.metadata?.annotations?.[CLASS_ANNOTATION];
    const className = ingress.spec?.ingressClassName;
    if (annotated !== undefined && className !== undefined && annotated !== className) {
      const detail = 'must match `ingressClassName` when both are specified';
      errors.push(invalid(`annotations.${CLASS_ANNOTATION}`, annotated, detail));
    }
  },
  validateStatus: (errors, next) => {
    validateIngressPoints(errors, next.status?.loadBalancer?.ingress, false, 'status.loadBalancer.ingress');
  },
  warnings: ({ metadata, spec }, old) => {
    const hasOnlyAnnotation =
      metadata?.annotations?.[CLASS_ANNOTATION] !== undefined && spec?.ingressClassName === undefined;
    if (old !== undefined || !hasOnlyAnnotation) {
      return [];
    }
    return [`annotation "${CLASS_ANNOTATION}" is deprecated, please use 'spec.ingressClassName' instead`];
  },
  statusWarnings: ({ status }) => ingressPointWarnings(status?.loadBalancer?.ingress),
  columns: [
    nameColumn,
    text('Class', (ingress) => ingress.spec?.ingressClassName ?? NONE),
    text('Hosts', hostsText),
    text('Address', (ingress) => ingressPointsText(ingress.status?.loadBalancer?.ingress)),
    text('Ports', (ingress) => ((ingress.spec?.tls ?? []).length > 0 ? '80, 443' : '80')),
    ageColumn,
  ],
});

export const ingressClassStrategy = defineStrategy<IngressClass>({
  generation: true,
  validateObject: validateIngressClass,
  validationOnUpdate: 'change first',
  validateChange: (errors, next, old) => {
    validateImmutable(
      errors,
      controllerSchema,
      next.spec?.controller ?? '',
      old.spec?.controller ?? '',
      'spec.controller',
    );
  },
  columns: [
    {
      ...nameColumn,
      cell: (ingressClass) => {
        const name = ingressClass.metadata?.name ?? '';
        return isMarkedDefault('IngressClass', ingressClass) ? `${name} (default)` : name;
      },
    },
    text('Controller', (ingressClass) => ingressClass.spec?.controller ?? ''),
    text('Parameters', ({ spec }) => {
      if (spec?.parameters === undefined) {
        return NONE;
      }
      const { apiGroup, kind, name } = spec.parameters;
      return `${apiGroup === undefined ? kind : `${kind}.${apiGroup}`}/${name}`;
    }),
    ageColumn,
  ],
});

function validateIngressSpec(errors: ErrorList, spec: IngressSpec): void {
  const rules = spec.rules ?? [];
  if (rules.length === 0 && spec.defaultBackend === undefined) {
    errors.push(invalid('spec', spec.rules, 'either `defaultBackend` or `rules` must be specified'));
  }
  if (spec.defaultBackend !== undefined) {
    validateBackend(errors, spec.defaultBackend, 'spec.defaultBackend');
  }
  for (const [index, rule] of rules.entries()) {
    validateRule(errors, rule, `spec.rules[${index}]`);
  }
  for (const [index, tls] of (spec.tls ?? []).entries()) {
    for (const [at, host] of (tls.hosts ?? []).entries()) {
      validateHost(errors, host, `spec.tls[${index}].hosts[${at}]`);
    }
    if (tls.secretName) {
      validateDnsSubdomain(errors, tls.secretName, `spec.tls[${index}].secretName`);
    }
  }
  if (spec.ingressClassName !== undefined) {
    validateDnsSubdomain(errors, spec.ingressClassName, 'spec.ingressClassName');
  }
}

function validateRule(errors: ErrorList, rule: IngressRule, path: string): void {
  if (rule.host) {
    if (parseIp(rule.host) !== undefined) {
      errors.push(invalid(`${path}.host`, rule.host, 'must be a DNS name, not an IP address'));
    }
    validateHost(errors, rule.host, `${path}.host`);
  }
  if (rule.http === undefined) {
    return;
  }
  if (rule.http.paths.length === 0) {
    errors.push(required(`${path}.http.paths`));
  }
  for (const [index, each] of rule.http.paths.entries()) {
    validatePath(errors, each, `${path}.http.paths[${index}]`);
  }
}

function validateHost(errors: ErrorList, host: string, path: string): void {
  validateWith(errors, host.includes('*') ? wildcardSubdomain : dns1123Subdomain, host, path);
}

function validatePath(errors: ErrorList, path: HTTPIngressPath, at: string): void {
  const value = path.path ?? '';
  if (path.pathType === undefined) {
    errors.push(required(`${at}.pathType`, 'pathType must be specified'));
    return;
  }
  if (!pathTypes.includes(path.pathType)) {
    errors.push(notSupported(`${at}.pathType`, path.pathType, pathTypes));
  } else {
    const isUnrestricted = path.pathType === 'ImplementationSpecific';
    if (!value.startsWith('/') && !(isUnrestricted && value === '')) {
      errors.push(invalid(`${at}.path`, value, 'must be an absolute path'));
    }
    if (!isUnrestricted) {
      for (const sequence of invalidSequences.filter((text) => value.includes(text))) {
        errors.push(invalid(`${at}.path`, value, `must not contain '${sequence}'`));
      }
      for (const sequence of invalidSuffixes.filter((text) => value.endsWith(text))) {
        errors.push(invalid(`${at}.path`, value, `cannot end with '${sequence}'`));
      }
    }
  }
  validateBackend(errors, path.backend, `${at}.backend`);
}

function validateBackend(errors: ErrorList, backend: IngressBackend, path: string): void {
  const { resource, service } = backend;
  if (resource !== undefined && service !== undefined) {
    errors.push(invalid(path, '', 'cannot set both resource and service backends'));
  } else if (resource !== undefined) {
    validateTypedReference(errors, resource, `${path}.resource`);
  } else if (service === undefined) {
    errors.push(invalid(path, '', 'resource or service backend is required'));
  } else {
    if (validateRequired(errors, service.name, `${path}.service.name`)) {
      validateWith(errors, dns1123Label, service.name, `${path}.service.name`);
    }
    const { name, number } = service.port ?? {};
    if (name && number) {
      errors.push(invalid(path, '', 'cannot set both port name & port number'));
    } else if (name) {
      validateWith(errors, portName, name, `${path}.service.port.name`);
    } else if (number) {
      validatePortNumber(errors, number, `${path}.service.port.number`);
    } else {
      errors.push(required(path, 'port name or number is required'));
    }
  }
}

function validateTypedReference(
  errors: ErrorList,
  reference: { readonly apiGroup?: string; readonly kind: string; readonly name: string },
  path: string,
): void {
  if (reference.apiGroup !== undefined) {
    validateDnsSubdomain(errors, reference.apiGroup, `${path}.apiGroup`);
  }
  for (const field of ['kind', 'name'] as const) {
    if (!validateRequired(errors, reference[field], `${path}.${field}`)) {
      continue;
    }
    validateWith(errors, pathSegment, reference[field], `${path}.${field}`);
  }
}

function validateIngressClass(errors: ErrorList, ingressClass: IngressClass): void {
  const controller = ingressClass.spec?.controller ?? '';
  if (controller.length > CONTROLLER_LENGTH_MAX) {
    errors.push(tooLong('spec.controller', CONTROLLER_LENGTH_MAX));
  }
  validateDomainPath(errors, controller, 'spec.controller');
  const parameters = ingressClass.spec?.parameters;
  const path = 'spec.parameters';
  if (parameters === undefined) {
    return;
  }
  validateTypedReference(errors, parameters, path);
  const { namespace, scope } = parameters;
  if (scope === undefined) {
    errors.push(required(`${path}.scope`));
    return;
  }
  validateSupported(errors, scope, ['Cluster', 'Namespace'], `${path}.scope`);
  if (scope === 'Namespace') {
    if (namespace === undefined) {
      errors.push(required(`${path}.namespace`, "`parameters.scope` is set to 'Namespace'"));
    } else {
      validateWith(errors, dns1123Label, namespace, `${path}.namespace`);
    }
  } else if (scope === 'Cluster' && namespace !== undefined) {
    errors.push(forbidden(`${path}.namespace`, "`parameters.scope` is set to 'Cluster'"));
  }
}

function hostsText(ingress: Ingress): string {
  const rules = ingress.spec?.rules ?? [];
  const hosts: string[] = [];
  for (const { host } of rules) {
    if (hosts.length === SHOWN_MAX) {
      return `${hosts.join(',')} + ${rules.length - SHOWN_MAX} more...`;
    }
    if (host) {
      hosts.push(host);
    }
  }
  return hosts.join(',') || '*';
}
