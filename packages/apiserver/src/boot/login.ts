import { quote } from '@wherry/api';
import { fileWarnings } from '@wherry/client';
import type { FlagSpec } from '@wherry/daemon';
import { readAbacPolicies } from '../auth/abac.ts';
import type { ApiserverFlags } from './flags.ts';
import { type Login, type LoginHost, loginFlags } from './login-flags.ts';
import type { ApiserverPlatform } from './platform.ts';

/**
 * Loads only the code that the flags ask for.
 * @throws Error for flags that contradict each other, or an invalid file
 */
export async function loginFromFlags(
  flags: ApiserverFlags,
  host: LoginHost,
  { load, readFile }: ApiserverPlatform,
): Promise<Login> {
  const isSet = (prefix: string): boolean =>
    Object.entries(loginFlags as FlagSpec).some(
      ([name, flag]) => name.startsWith(prefix) && ![flag.default, ''].includes(flags[name as keyof ApiserverFlags]),
    );
  const modes = flags['authorization-mode'];
  if (isSet('authentication-config') && isSet('oidc-')) {
    throw new Error('authentication-config file and oidc-* flags are mutually exclusive');
  }
  if (isSet('oidc-') && !(flags['oidc-issuer-url'] && flags['oidc-client-id'])) {
    throw new Error('oidc-issuer-url and oidc-client-id must be specified together when any oidc-* flags are set');
  }
  if (isSet('authorization-config') && (isSet('authorization-mode') || isSet('authorization-webhook-'))) {
    throw new Error(
      '--authorization-config can not be specified when --authorization-mode or --authorization-webhook-* flags are defined',
    );
  }
  if (new Set(modes).size < modes.length) {
    throw new Error(
      `authorization-mode [${modes.map((mode) => quote(mode)).join(' ')}] has mode specified more than once`,
    );
  }
  if (modes.includes('Webhook') !== isSet('authorization-webhook-config-file')) {
    throw new Error(
      modes.includes('Webhook')
        ? "authorization-mode Webhook's authorization config file not passed"
        : 'cannot specify --authorization-webhook-config-file without mode Webhook',
    );
  }
  const policyPath = flags['authorization-policy-file'];
  if (modes.includes('ABAC') && !policyPath) {
    throw new Error("authorization-mode ABAC's authorization policy file not passed");
  }
  if (policyPath && !modes.includes('ABAC')) {
    throw new Error('cannot specify --authorization-policy-file without mode ABAC');
  }
  const allowsAnonymous = flags['anonymous-auth'] ?? (flags['anonymous-by-default'] ? true : undefined);
  let login: Login = { anonymous: anonymousPaths(allowsAnonymous), authorizationModes: modes };
  if (policyPath) {
    const text = String(await readFile(policyPath));
    login = { ...login, abacPolicies: readAbacPolicies(text, policyPath, fileWarnings(host.logger, policyPath)) };
  }
  if (isSet('oidc-') || isSet('authentication-')) {
    const { startAuthentication } = await load.authentication();
    login = { ...login, ...(await startAuthentication(flags, host)) };
  }
  if (isSet('authorization-config') || modes.includes('Webhook')) {
    const { startAuthorization } = await load.authorization();
    login = { ...login, ...(await startAuthorization(flags, host)) };
  }
  if (!modes.includes('AlwaysAllow') || login.anonymous !== 'all') {
    return login;
  }
  host.logger.warn(
    {},
    'AnonymousAuth is not allowed with the AlwaysAllow authorizer. Resetting AnonymousAuth to false',
  );
  return { ...login, anonymous: [] };
}

/** @param isAllowed --anonymous-auth, if it is given */
function anonymousPaths(isAllowed: boolean | undefined): Login['anonymous'] {
  if (isAllowed === undefined) {
    return undefined;
  }
  return isAllowed ? 'all' : [];
}
