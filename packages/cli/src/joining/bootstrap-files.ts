import type { Context } from '@wherry/clusters/home';
import { writeAtomically } from '@wherry/daemon';
import { endsAtMs, readIfExists } from '@wherry/pki';
import type { ClusterInfo } from '../addons/cluster-info.ts';
import { replaceKubeconfig } from '../state/kubeconfig-file.ts';
import { type TokenText, tokenText } from './bootstrap-token.ts';

export interface BootstrapFiles {
  readonly authority: string;
  readonly bootstrap: string;
}

/** Writes the CA and the bootstrap kubeconfig that a kubelet needs to request its own certificate. */
export async function writeBootstrapFiles(files: BootstrapFiles, info: ClusterInfo, token: TokenText): Promise<void> {
  await writeAtomically(files.authority, info.authority, 0o644);
  await replaceKubeconfig(files.bootstrap, bootstrapKubeconfig(info, token));
}

function bootstrapKubeconfig({ server, authority }: ClusterInfo, token: TokenText): string {
  return [
    'apiVersion: v1',
    'kind: Config',
    'clusters:',
    '- name: kubernetes',
    '  cluster:',
    `    certificate-authority-data: ${Buffer.from(authority).toString('base64')}`,
    `    server: ${server}`,
    'users:',
    '- name: tls-bootstrap-token-user',
    '  user:',
    `    token: ${tokenText(token)}`,
    'contexts:',
    '- name: tls-bootstrap-token-user@kubernetes',
    '  context:',
    '    cluster: kubernetes',
    '    user: tls-bootstrap-token-user',
    'current-context: tls-bootstrap-token-user@kubernetes',
    '',
  ].join('\n');
}

/** Whether the node has a whole, unexpired client certificate. The kubelet replaces any other. */
export async function hasCertificate(context: Context, path: string): Promise<boolean> {
  const pem = await readIfExists(path);
  try {
    return pem !== undefined && endsAtMs(pem) > context.clock.now();
  } catch {
    return false;
  }
}
