// Upstream: pkg/controller/serviceaccount/tokens_controller.go.

import { createPrivateKey } from 'node:crypto';
import type { Stored } from '@wherry/api';
import { isConflict, isNotFound, objectKey, resources, type Secret, type ServiceAccount } from '@wherry/api';
import { signToken } from '@wherry/pki';
import type { ControllerContext } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import { accountKey, hasStaleAccountUid, planTokenSecret, TOKEN_TYPE } from './plan.ts';

const WORKERS = 5;

/** Populates Secrets of type service-account-token with a long-lived token, and deletes those whose account is gone. */
export function startServiceAccountTokens(context: ControllerContext): void {
  const { client, caches, options, logger } = context;
  const { serviceAccountKey, rootCa } = options;
  const name = 'serviceaccount-token-controller';
  if (serviceAccountKey === undefined) {
    logger.warn({ controller: name }, 'not started: no --service-account-private-key-file');
    return;
  }
  const signingKey = createPrivateKey(serviceAccountKey);
  const secrets = caches.of(resources.secrets);
  const accounts = caches.of(resources.serviceaccounts);
  const controller = new Controller(context, name);
  /** Deleted token Secrets, kept until they are removed from their ServiceAccount's `secrets`. */
  const deleted = new Map<string, Stored<Secret>>();
  controller.watch(secrets, (change) => {
    if (change.object.type !== TOKEN_TYPE) return [];
    if (change.kind === 'deleted') deleted.set(change.key, change.object);
    return [change.key];
  });
  controller.watch(accounts, (change) =>
    change.kind === 'deleted'
      ? secrets.list().flatMap((secret) => (isTokenOf(secret, change.key) ? [objectKey(secret)] : []))
      : [],
  );
  controller.run(WORKERS, [secrets, accounts], async (key, signal) => {
    const secret = secrets.get(key);
    const gone = deleted.get(key);
    if (gone !== undefined && secret === undefined) await removeReference(key, gone, signal);
    if (deleted.get(key) === gone) deleted.delete(key);
    if (secret?.type !== TOKEN_TYPE || secret.metadata.deletionTimestamp !== undefined) return undefined;
    const account = accounts.get(accountKey(secret)) ?? (await findAccount(accountKey(secret), signal));
    try {
      if (account === undefined || hasStaleAccountUid(secret, account)) await remove(key, secret, signal);
      else await fill(key, secret, account, signal);
    } catch (error) {
      // The Secret was deleted or changed; the watch event requeues it.
      if (!isNotFound(error) && !isConflict(error)) throw error;
    }
    return undefined;
  });

  /** Asks the API server: a lagging cache must not cause a Secret to be deleted. */
  async function findAccount(key: string, signal: AbortSignal): Promise<Stored<ServiceAccount> | undefined> {
    const [namespace = '', account = ''] = key.split('/');
    if (account === '') return undefined;
    try {
      return await client.get(resources.serviceaccounts, account, { namespace, signal });
    } catch (error) {
      if (isNotFound(error)) return undefined;
      throw error;
    }
  }

  async function fill(
    key: string,
    secret: Stored<Secret>,
    account: Stored<ServiceAccount>,
    signal: AbortSignal,
  ): Promise<void> {
    const next = planTokenSecret(secret, account, rootCa, (claims) => signToken(claims, signingKey));
    if (next === undefined) return;
    const written = await client.update(resources.secrets, next, { signal });
    const { resourceVersion } = written.metadata;
    controller.ownWrites.wrote(key, secrets, resourceVersion);
    const actions = [{ verb: 'update', key: `secrets/${key}`, resourceVersion }];
    controller.logPlan(key, [secret, account], 'the Secret lacks its token data', actions);
  }

  /** Removes a deleted Secret from its ServiceAccount's `secrets`. A conflict is thrown, so that the key is retried. */
  async function removeReference(key: string, secret: Stored<Secret>, signal: AbortSignal): Promise<void> {
    const account = await findAccount(accountKey(secret), signal);
    if (account?.secrets === undefined || hasStaleAccountUid(secret, account)) return;
    const others = account.secrets.filter((listed) => listed.name !== secret.metadata.name);
    if (others.length === account.secrets.length) return;
    const written = await client.update(resources.serviceaccounts, { ...account, secrets: others }, { signal });
    const { resourceVersion } = written.metadata;
    const actions = [{ verb: 'update', key: `serviceaccounts/${accountKey(secret)}`, resourceVersion }];
    controller.logPlan(key, [account], 'the token Secret was deleted', actions);
  }

  async function remove(key: string, secret: Stored<Secret>, signal: AbortSignal): Promise<void> {
    const { name: secretName, namespace = '', uid, resourceVersion } = secret.metadata;
    const preconditions = { uid, resourceVersion };
    await client.delete(resources.secrets, secretName, { namespace, preconditions, signal });
    controller.ownWrites.deleted(key, secrets, key, uid);
    controller.logPlan(key, [secret], 'the ServiceAccount was deleted', [{ verb: 'delete', key: `secrets/${key}` }]);
  }
}

function isTokenOf(secret: Stored<Secret>, account: string): boolean {
  return secret.type === TOKEN_TYPE && accountKey(secret) === account;
}
