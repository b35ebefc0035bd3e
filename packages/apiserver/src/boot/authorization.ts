// Loaded only with --authorization-config or the mode Webhook. Upstream: pkg/kubeapiserver/authorizer/reload.go.

import type { Source } from '@wherry/client';
import { getOrInsert } from '@wherry/formats';
import type { Authorizer } from '../auth/authorizer.ts';
import { type AuthorizerEntry, readAuthorizationConfiguration } from '../login/authorization-configuration.ts';
import { ConfiguredAuthorizers } from '../login/configured-authorizers.ts';
import { WEBHOOK_TIMEOUT_MS } from '../webhook-client/endpoint.ts';
import { openConfiguration } from './configuration-file.ts';
import type { ApiserverFlags } from './flags.ts';
import type { Login, LoginHost } from './login-flags.ts';

/** @throws Error for an invalid file */
export async function startAuthorization(flags: ApiserverFlags, host: LoginHost): Promise<Login> {
  const path = flags['authorization-config'];
  const read = (source: Source) => readAuthorizationConfiguration(source, path ?? '');
  const file = path ? openConfiguration('authorization', path, read, host) : undefined;
  const entries = file?.initial ?? flags['authorization-mode'].map((mode) => entryOfMode(mode, flags));
  const builtInModes = (all: readonly AuthorizerEntry[]) => all.filter((entry) => typeof entry === 'string').sort();
  const modes = builtInModes(entries);
  return {
    authorizationModes: modes,
    authorizers(builtIn) {
      const built = new Map<string, Authorizer>();
      const chain = new ConfiguredAuthorizers((mode) => getOrInsert(built, mode, () => builtIn(mode)), host);
      chain.configure(entries);
      file?.follow((next) => {
        // The default bindings depend on them, and are written at the start.
        if (builtInModes(next).join() !== modes.join()) {
          throw new Error(`non-webhook authorizer types must stay [${modes.join(' ')}] until a restart`);
        }
        chain.configure(next);
      });
      return chain;
    },
  };
}

function entryOfMode(mode: string, flags: ApiserverFlags): AuthorizerEntry {
  if (mode !== 'Webhook') {
    return mode;
  }
  return {
    kubeconfig: flags['authorization-webhook-config-file'] ?? '',
    namedBy: '--authorization-webhook-config-file',
    version: flags['authorization-webhook-version'],
    timeoutMs: WEBHOOK_TIMEOUT_MS,
    authorizedTtlMs: flags['authorization-webhook-cache-authorized-ttl'],
    unauthorizedTtlMs: flags['authorization-webhook-cache-unauthorized-ttl'],
    name: 'default',
    onFailure: 'noOpinion',
    conditions: [],
  };
}
