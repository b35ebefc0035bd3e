import { createPrivateKey } from 'node:crypto';
import { isConflict, isNotFound, resources, type Secret, type ServiceAccount } from '@wherry/api';
import { signToken } from '@wherry/pki';
import type { ControllerContext } from '../../runtime/context.ts';
import { anyCache, Keyed } from '../../runtime/controller.ts';
import { accountOf, isOfAnother, planTokenSecret, TOKEN_TYPE } from './plan.ts';

const WORKERS = 5;

/** Fills the Secrets by which people ask for tokens that last, and removes those whose account is gone. */
export function startServiceAccountTokens(context: ControllerContext): void {
  const { client, caches, options, logger } = context;
  const { serviceAccountKey, rootCa } = options;
  const name = 'serviceaccount-token-controller';
  if (serviceAccountKey === undefined) {
    logger.warn({ controller: name }, 'not started: no --service-account-private-key-file');
    return;
  }
  const key = createPrivateKey(serviceAccountKey);
  const secrets = caches.of(resources.secrets);
  const accounts = caches.of(resources.serviceaccounts);
  const keyed = new Keyed(context, name);
  /** Token Secrets that are gone, until their accounts no longer list them. */
  const deleted = new Map<string, Secret>();
  keyed.follow(secrets, (change) => {
    if (change.object.type !== TOKEN_TYPE) return [];
    if (change.kind === 'deleted') deleted.set(change.key, change.object);
    return [change.key];
  });
  keyed.follow(accounts, (change) =>
    change.kind === 'deleted'
      ? secrets.list().flatMap((secret) => (isTokenOf(secret, change.key) ? [keyOf(secret)] : []))
      : [],
  );
  keyed.run(WORKERS, [anyCache(secrets), anyCache(accounts)], async (at, signal) => {
    const secret = secrets.get(at);
    const gone = deleted.get(at);
    if (gone !== undefined && secret === undefined) await unlist(at, gone, signal);
    if (deleted.get(at) === gone) deleted.delete(at);
    if (secret?.type !== TOKEN_TYPE || secret.metadata?.deletionTimestamp !== undefined) return undefined;
    const account = accounts.get(accountOf(secret)) ?? (await findAccount(accountOf(secret), signal));
    try {
      if (account === undefined || isOfAnother(secret, account)) await remove(at, secret, signal);
      else await fill(at, secret, account, signal);
    } catch (error) {
      // Gone or changed: its event asks again.
      if (!isNotFound(error) && !isConflict(error)) throw error;
    }
    return undefined;
  });

  /** The cache may not know it yet, and a Secret must not go for that. */
  async function findAccount(at: string, signal: AbortSignal): Promise<ServiceAccount | undefined> {
    const [namespace = '', account = ''] = at.split('/');
    if (account === '') return undefined;
    try {
      return await client.get(resources.serviceaccounts, account, { namespace, signal });
    } catch (error) {
      if (isNotFound(error)) return undefined;
      throw error;
    }
  }

  async function fill(at: string, secret: Secret, account: ServiceAccount, signal: AbortSignal): Promise<void> {
    const next = planTokenSecret(secret, account, rootCa, (claims) => signToken(claims, key));
    if (next === undefined) return;
    const written = await client.update(resources.secrets, next, { signal });
    const { resourceVersion } = written.metadata ?? {};
    keyed.own.wrote(at, secrets, resourceVersion);
    const actions = [{ verb: 'update', key: `secrets/${at}`, resourceVersion }];
    keyed.acted(at, [secret, account], 'the Secret lacks what a token needs', actions);
  }

  /** A conflict is thrown, so that it is tried again. */
  async function unlist(at: string, secret: Secret, signal: AbortSignal): Promise<void> {
    const account = await findAccount(accountOf(secret), signal);
    if (account?.secrets === undefined || isOfAnother(secret, account)) return;
    const others = account.secrets.filter((listed) => listed.name !== secret.metadata?.name);
    if (others.length === account.secrets.length) return;
    const written = await client.update(resources.serviceaccounts, { ...account, secrets: others }, { signal });
    const { resourceVersion } = written.metadata ?? {};
    const actions = [{ verb: 'update', key: `serviceaccounts/${accountOf(secret)}`, resourceVersion }];
    keyed.acted(at, [account], 'its token Secret is gone', actions);
  }

  async function remove(at: string, secret: Secret, signal: AbortSignal): Promise<void> {
    const { name: own = '', namespace = '', uid = '', resourceVersion = '' } = secret.metadata ?? {};
    const preconditions = { uid, resourceVersion };
    await client.delete(resources.secrets, own, { namespace, preconditions, signal });
    keyed.own.deleted(at, secrets, at, uid);
    keyed.acted(at, [secret], 'the service account is gone', [{ verb: 'delete', key: `secrets/${at}` }]);
  }
}

function keyOf({ metadata }: Secret): string {
  return `${metadata?.namespace ?? ''}/${metadata?.name ?? ''}`;
}

function isTokenOf(secret: Secret, account: string): boolean {
  return secret.type === TOKEN_TYPE && accountOf(secret) === account;
}
