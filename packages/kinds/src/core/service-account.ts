import type { ServiceAccount } from '@wherry/api';
import { ageColumn, nameColumn, text } from '../strategy/columns.ts';
import { strategyOf } from '../strategy/define.ts';
import { asPrefix, dns1123Subdomain } from '../validation/names.ts';

const mountableAnnotation = 'kubernetes.io/enforce-mountable-secrets';

export const serviceAccountStrategy = strategyOf<ServiceAccount>({
  validateName: asPrefix(dns1123Subdomain),
  prepareForCreate: withPlainReferences,
  prepareForUpdate: withPlainReferences,
  warnings: (account, old) => {
    const isNew = old?.metadata?.annotations?.[mountableAnnotation] === undefined;
    if (!isNew || account.metadata?.annotations?.[mountableAnnotation] === undefined) return [];
    const advice = 'deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets';
    return [`metadata.annotations[${mountableAnnotation}]: ${advice}`];
  },
  columns: [nameColumn, text('Secrets', ({ secrets = [] }) => secrets.length), ageColumn],
});

/** Of a reference to a Secret only the name means anything. */
function withPlainReferences(account: ServiceAccount): ServiceAccount {
  if (account.secrets === undefined) return account;
  return { ...account, secrets: account.secrets.map(({ name }) => (name === undefined ? {} : { name })) };
}
