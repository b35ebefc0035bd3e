// Upstream: pkg/controller/serviceaccount/tokens_controller.go.

import {
  ignoreErrors,
  isConflict,
  isNotFound,
  objectKey,
  resources,
  type Secret,
  type ServiceAccount,
  type Stored,
} from '@wherry/api';
import { pick } from '@wherry/formats';
import type { ControllerContext } from '../../runtime/context.ts';
import type { Sync } from '../../runtime/sync.ts';
import { accountKey, hasStaleAccountUid, planTokenSecret, TOKEN_TYPE } from './plan.ts';

/** Populates Secrets of type service-account-token with a long-lived token, and deletes those whose account is gone. */
export function startServiceAccountTokens(context: ControllerContext): void {
  const { caches, options, controller } = context;
  const { serviceAccountKey, rootCa } = options;
  if (serviceAccountKey === undefined) {
    context.logger.warn({ controller: controller.name }, 'not started: no --service-account-private-key-file');
    return;
  }
  const sign = context.cryptography.tokenSigner(serviceAccountKey);
  const secrets = caches.of(resources.secrets);
  const accounts = caches.of(resources.serviceaccounts);
  /** Deleted token Secrets, kept until they are removed from their ServiceAccount's `secrets`. */
  const deleted = new Map<string, Stored<Secret>>();
  controller.watch(secrets, (change) => {
    if (change.object.type !== TOKEN_TYPE) {
      return [];
    }
    if (change.kind === 'deleted') {
      deleted.set(change.key, change.object);
    }
    return [change.key];
  });
  controller.watch(accounts, (change) =>
    change.kind === 'deleted'
      ? secrets.list().flatMap((secret) => (isTokenOf(secret, change.key) ? [objectKey(secret)] : []))
      : [],
  );
  controller.run([secrets, accounts], async (key, sync) => {
    const secret = secrets.get(key);
    const gone = deleted.get(key);
    if (gone !== undefined && secret === undefined) {
      await removeReference(sync, gone);
    }
    if (deleted.get(key) === gone) {
      deleted.delete(key);
    }
    if (secret?.type !== TOKEN_TYPE || secret.metadata.deletionTimestamp !== undefined) {
      return undefined;
    }
    const account = accounts.get(accountKey(secret)) ?? (await findAccount(sync, secret));
    // If the Secret was deleted or changed, the watch event requeues it.
    const ignoreStale = ignoreErrors(isNotFound, isConflict);
    if (account === undefined || hasStaleAccountUid(secret, account)) {
      const preconditions = pick(secret.metadata, 'uid', 'resourceVersion');
      await sync.delete(resources.secrets, secret, { preconditions }).catch(ignoreStale);
      sync.logPlan([secret], 'the ServiceAccount was deleted');
    } else {
      const next = planTokenSecret(secret, account, rootCa, sign);
      if (next !== undefined) {
        await sync.update(resources.secrets, next).catch(ignoreStale);
      }
      sync.logPlan([secret, account], 'the Secret lacks its token data');
    }
    return undefined;
  });
}

/** Asks the API server: a lagging cache must not cause a Secret to be deleted. */
async function findAccount(
  { context, signal }: Sync,
  secret: Stored<Secret>,
): Promise<Stored<ServiceAccount> | undefined> {
  const [namespace = '', name = ''] = accountKey(secret).split('/');
  if (name === '') {
    return undefined;
  }
  return context.client.get(resources.serviceaccounts, name, { namespace, signal }).catch(ignoreErrors(isNotFound));
}

/** Removes a deleted Secret from its ServiceAccount's `secrets`. A conflict is thrown, so that the key is retried. */
async function removeReference(sync: Sync, secret: Stored<Secret>): Promise<void> {
  const account = await findAccount(sync, secret);
  if (account?.secrets === undefined || hasStaleAccountUid(secret, account)) {
    return;
  }
  const others = account.secrets.filter((listed) => listed.name !== secret.metadata.name);
  if (others.length === account.secrets.length) {
    return;
  }
  await sync.update(resources.serviceaccounts, { ...account, secrets: others });
  sync.logPlan([account], 'the token Secret was deleted');
}

function isTokenOf(secret: Stored<Secret>, account: string): boolean {
  return secret.type === TOKEN_TYPE && accountKey(secret) === account;
}
