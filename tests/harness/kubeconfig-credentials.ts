import { readFileSync } from 'node:fs';

export interface ServerCredentials {
  readonly server: string;
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

/** @param kubeconfig a file with one cluster and one user, whose certificates are embedded */
export function credentialsIn(kubeconfig: string): ServerCredentials {
  const text = readFileSync(kubeconfig, 'utf8');
  const value = (name: string): string => new RegExp(`${name}:\\s*"?([^\\s"]+)`).exec(text)?.[1] ?? '';
  const pem = (name: string): string => Buffer.from(value(`${name}-data`), 'base64').toString('utf8');
  return {
    server: value('server'),
    ca: pem('certificate-authority'),
    cert: pem('client-certificate'),
    key: pem('client-key'),
  };
}
