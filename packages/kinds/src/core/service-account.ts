// Upstream: pkg/registry/core/serviceaccount/strategy.go.
import type { ServiceAccount } from '@wherry/api';
import { ageColumn, nameColumn } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';

const MOUNTABLE_ANNOTATION = 'kubernetes.io/enforce-mountable-secrets';

export const serviceAccountStrategy = defineStrategy<ServiceAccount>({
  prepareForCreate: withSecretNamesOnly,
  prepareForUpdate: withSecretNamesOnly,
  warnings: (account, old) => {
    const isNew = old?.metadata?.annotations?.[MOUNTABLE_ANNOTATION] === undefined;
    if (!isNew || account.metadata?.annotations?.[MOUNTABLE_ANNOTATION] === undefined) {
      return [];
    }
    const advice = 'deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets';
    return [`metadata.annotations[${MOUNTABLE_ANNOTATION}]: ${advice}`];
  },
  columns: [nameColumn, ageColumn],
});

/** Only the name of a Secret reference is kept. */
function withSecretNamesOnly(account: ServiceAccount): ServiceAccount {
  if (account.secrets === undefined) {
    return account;
  }
  return { ...account, secrets: account.secrets.map(({ name }) => (name === undefined ? {} : { name })) };
}
