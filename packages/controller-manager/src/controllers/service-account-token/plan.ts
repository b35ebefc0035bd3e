import type { Secret, ServiceAccount, Stored } from '@wherry/api';

export const TOKEN_TYPE = 'kubernetes.io/service-account-token';
const ACCOUNT_NAME = 'kubernetes.io/service-account.name';
const ACCOUNT_UID = 'kubernetes.io/service-account.uid';

/** The key of the ServiceAccount that a token Secret names. */
export function accountKey({ metadata }: Stored<Secret>): string {
  return `${metadata.namespace ?? ''}/${metadata.annotations?.[ACCOUNT_NAME] ?? ''}`;
}

/** Whether the Secret belongs to an earlier ServiceAccount of the same name. */
export function hasStaleAccountUid({ metadata }: Stored<Secret>, account: Stored<ServiceAccount>): boolean {
  const uid = metadata.annotations?.[ACCOUNT_UID] ?? '';
  return uid !== '' && uid !== account.metadata.uid;
}

/** The JWT claims of a legacy token: its ServiceAccount and its Secret. It never expires. */
export function claimsOf(
  { metadata }: Stored<Secret>,
  account: Stored<ServiceAccount>,
): Readonly<Record<string, string>> {
  const claim = (part: string) => `kubernetes.io/serviceaccount/${part}`;
  const { name, namespace = '', uid } = account.metadata;
  return {
    iss: 'kubernetes/serviceaccount',
    sub: `system:serviceaccount:${namespace}:${name}`,
    [claim('namespace')]: namespace,
    [claim('secret.name')]: metadata.name,
    [claim('service-account.name')]: name,
    [claim('service-account.uid')]: uid,
  };
}

/**
 * The Secret with its missing data filled in; undefined if it is complete.
 * @param sign signs the claims as a JWT
 */
export function planTokenSecret(
  secret: Stored<Secret>,
  account: Stored<ServiceAccount>,
  rootCa: string | undefined,
  sign: (claims: Readonly<Record<string, string>>) => string,
): Secret | undefined {
  const encode = (text: string) => Buffer.from(text).toString('base64');
  const { namespace = '', uid } = account.metadata;
  const { annotations } = secret.metadata;
  const wanted: Record<string, string> = {
    ...(rootCa === undefined ? {} : { 'ca.crt': encode(rootCa) }),
    ...(secret.data?.['namespace'] ? {} : { namespace: encode(namespace) }),
    ...(secret.data?.['token'] ? {} : { token: encode(sign(claimsOf(secret, account))) }),
  };
  const isComplete = Object.entries(wanted).every(([key, value]) => secret.data?.[key] === value);
  if (isComplete) {
    return undefined;
  }
  return {
    ...secret,
    metadata: { ...secret.metadata, annotations: { ...annotations, [ACCOUNT_UID]: uid } },
    data: { ...secret.data, ...wanted },
  };
}
