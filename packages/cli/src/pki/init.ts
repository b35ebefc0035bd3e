import { hostname } from 'node:os';
import { join } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { controlPlaneCertificates, ensureTree, type IssuedCertificate } from '@wherry/pki';
import { CLUSTER_DOMAIN, defaultPorts, serviceIp } from '../state/config.ts';
import { serverNames } from './addresses.ts';
import { type PkiFolderOptions, pkiHome } from './folder.ts';
import { writeKubeconfig } from './kubeconfig.ts';

export interface InitOptions extends PkiFolderOptions {
  readonly apiserverAddress: readonly string[];
}

/** Creates the control plane's certificates and the admin kubeconfig, for daemons that are started by hand. */
export async function initPki(context: Context, options: InitOptions): Promise<void> {
  const folder = pkiHome(context, options);
  const pki = join(folder, 'pki');
  const apiserver = serverNames(options.apiserverAddress);
  const specs = controlPlaneCertificates({
    ipAddresses: apiserver.ipAddresses,
    dnsNames: [hostname().toLowerCase(), ...apiserver.dnsNames],
    serviceIp: serviceIp({}),
    clusterDomain: CLUSTER_DOMAIN,
  });
  report(context, pki, await ensureTree(pki, specs, context.clock.now()));
  await writeKubeconfig(context, 'admin', {
    ...options,
    server: `https://${options.apiserverAddress[0] ?? '127.0.0.1'}:${defaultPorts.apiserver}`,
    file: join(folder, 'kubeconfig'),
  });
}

export function report(context: Context, pki: string, issued: readonly IssuedCertificate[]): void {
  for (const { name, reason } of issued) {
    context.terminal.out(`${join(pki, name)}: made (${reason})`);
  }
  for (const copy of issued.flatMap(({ copies = [] }) => copies)) {
    context.terminal.out(`${copy}: kept, since another authority has signed that certificate`);
  }
  if (issued.length === 0) {
    context.terminal.out(`${pki}: all certificates are up to date`);
  }
}
