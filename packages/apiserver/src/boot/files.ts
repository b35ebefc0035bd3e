import { type CredentialsHost, checkRequestHeaderFlags, type FrontProxy, fileWarnings } from '@wherry/client';
import type { Logger } from '@wherry/daemon';
import { decodePem, encodePem, explained, explaining, parseBundle } from '@wherry/formats';
import {
  type AdmissionConfiguration,
  defaultConfiguration,
  readAdmissionFile,
} from '../admission/configuration/admission-file.ts';
import type { ProxyCredentials } from '../aggregation/extension-client.ts';
import type { KeyFile } from '../auth/service-account-tokens.ts';
import { readTokenFile } from '../auth/token-file.ts';
import type { UserInfo } from '../auth/user.ts';
import type { KubeletOptions } from '../proxying/kubelets.ts';
import type { ApiserverFlags } from './flags.ts';
import type { ApiserverPlatform } from './platform.ts';

type Replaceable<T> = { -readonly [K in keyof T]: T[K] };

/** The contents of the files that the flags name. `openCertificates` replaces those that are not read-only. */
export interface Files {
  readonly certificate: string;
  readonly key: string;
  /** Empty without --client-ca-file. */
  clientAuthority: string;
  readonly signingKey: KeyFile;
  readonly verifyingKeys: readonly KeyFile[];
  readonly tokenFile: ReadonlyMap<string, UserInfo>;
  readonly admission: AdmissionConfiguration;
  readonly proxy: Replaceable<ProxyCredentials> | undefined;
  readonly frontProxy: Replaceable<FrontProxy> | undefined;
  readonly kubelet: KubeletOptions | undefined;
}

type Reader = Pick<ApiserverPlatform, 'readFile' | 'openCredentials' | 'certificates'>;

export async function readFiles(flags: ApiserverFlags, platform: Reader, host: CredentialsHost): Promise<Files> {
  const { readFile } = platform;
  const { logger } = host;
  const read = async (path: string): Promise<string> => String(await readFile(path));
  const readKey = async (path: string): Promise<KeyFile> => ({ path, text: await read(path) });
  const readOptional = async (path?: string) => (path === undefined ? undefined : await read(path));
  const readPair = async (certificatePath?: string, keyPath?: string): Promise<ProxyCredentials | undefined> => {
    const [certificate, key] = await Promise.all([readOptional(certificatePath), readOptional(keyPath)]);
    return certificate === undefined || key === undefined ? undefined : { certificate, key };
  };
  const [certificate, key, clientAuthority, signingKey, verifyingKeys] = await Promise.all([
    read(flags['tls-cert-file']),
    read(flags['tls-private-key-file']),
    flags['client-ca-file'] === '' ? '' : read(flags['client-ca-file']),
    readKey(flags['service-account-signing-key-file']).catch(
      explained('failed to parse service-account-issuer-key-file'),
    ),
    Promise.all(flags['service-account-key-file'].map(readKey)),
  ]);
  const kubelet = await kubeletOptions(flags, platform, host);
  const tokenPath = flags['token-auth-file'];
  const tokenFile = tokenPath === undefined ? new Map() : tokensOf(tokenPath, await read(tokenPath), logger);
  const admission = await admissionConfiguration(flags, platform, host).catch(
    explained('failed to apply admission: failed to read plugin config'),
  );
  return {
    certificate,
    key,
    clientAuthority,
    signingKey,
    verifyingKeys,
    tokenFile,
    admission,
    proxy: await readPair(flags['proxy-client-cert-file'], flags['proxy-client-key-file']),
    frontProxy: frontProxyOf(flags, clientAuthority, await readOptional(flags['requestheader-client-ca-file'])),
    kubelet,
  };
}

async function kubeletOptions(
  flags: ApiserverFlags,
  platform: Reader,
  host: CredentialsHost,
): Promise<KubeletOptions | undefined> {
  const { 'kubelet-client-certificate': cert, 'kubelet-client-key': key, 'kubelet-certificate-authority': ca } = flags;
  if (cert === undefined || key === undefined) {
    return undefined;
  }
  const authority = ca === undefined ? undefined : String(await platform.readFile(ca));
  if (authority && platform.certificates) {
    explaining(String(ca), () => parseBundle(authority));
  }
  return {
    credentials: platform.openCredentials({ 'client-certificate': cert, 'client-key': key }, '', host),
    authority,
    addressTypes: flags['kubelet-preferred-address-types'],
    loopbackPorts: flags['loopback-kubelet-ports'],
  };
}

function tokensOf(path: string, text: string, logger: Logger): ReadonlyMap<string, UserInfo> {
  return explaining(path, () => readTokenFile(text, fileWarnings(logger, path)));
}

async function admissionConfiguration(
  flags: ApiserverFlags,
  platform: Reader,
  host: CredentialsHost,
): Promise<AdmissionConfiguration> {
  const path = flags['admission-control-config-file'];
  if (!path) {
    return defaultConfiguration;
  }
  const { 'enable-admission-plugins': enable, 'disable-admission-plugins': disable } = flags;
  return readAdmissionFile(path, {
    enable,
    disable,
    readFile: platform.readFile,
    openCredentials: (user, folder) => platform.openCredentials(user, folder, host),
    logger: host.logger,
  });
}

/**
 * Upstream: Validate in pkg/kubeapiserver/options/authentication.go, and that of RequestHeaderAuthenticationOptions.
 * @param clientAuthority the text of --client-ca-file
 * @param authority the text of --requestheader-client-ca-file
 * @throws Error with upstream's message for --requestheader-* flags that it refuses
 */
function frontProxyOf(
  flags: ApiserverFlags,
  clientAuthority: string,
  authority: string | undefined,
): FrontProxy | undefined {
  checkRequestHeaderFlags(flags);
  if (authority === undefined) {
    return undefined;
  }
  const allowedNames = flags['requestheader-allowed-names'];
  const ofClients = certificatesOf(clientAuthority);
  const overlaps = certificatesOf(authority).some((certificate) => ofClients.includes(certificate));
  // The default name is no protection here: any user who may get a client certificate can ask for that name.
  if (overlaps && (allowedNames ?? []).length === 0) {
    throw new Error(
      '--requestheader-client-ca-file and --client-ca-file contain overlapping certificates; --requestheader-allowed-names must be specified to ensure regular client certificates cannot set authenticating proxy headers for arbitrary users',
    );
  }
  return {
    authority,
    allowedNames: allowedNames ?? ['front-proxy-client'],
    userHeaders: flags['requestheader-username-headers'],
    uidHeaders: flags['requestheader-uid-headers'],
    groupHeaders: flags['requestheader-group-headers'],
    extraPrefixes: flags['requestheader-extra-headers-prefix'],
  };
}

/** The certificates of a file, encoded again so that they can be compared whatever the file's line ends are. */
function certificatesOf(pem: string): readonly string[] {
  const blocks = decodePem(pem).filter(({ type }) => type === 'CERTIFICATE');
  return blocks.map(({ type, bytes }) => encodePem(type, bytes));
}
