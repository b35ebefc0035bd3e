// A base image built from this machine's programs. It needs no registry, package mirror or root.

import { createHash } from 'node:crypto';
import { existsSync, realpathSync, statSync } from 'node:fs';
import type { Context } from '@wherry/clusters/home';
import { findSystemProgram } from '@wherry/daemon';
import type { ImageSource, LayerEntry } from '@wherry/images';
import { filesOfPrograms, readEntries } from '../images/program-files.ts';

const words = (text: string): readonly string[] => text.trim().split(/\s+/);

/** Programs that the engine, the kubelet and the scripts in deploy/ run. */
export const requiredPrograms = words(`
  dockerd containerd containerd-shim-runc-v2 runc iptables ip nsenter unshare mount umount
  sh bash ldd cat chmod chown cp cut date dirname du find grep head id ln ls mkdir mkfifo mv readlink rm sed sleep stat sync tail tar
  timeout tr wc`);
/**
 * Without these programs NetworkPolicies are not enforced, UDP flows outlive their endpoints and the sample images have
 * no shell.
 */
const recommended = words('nft conntrack busybox docker');
const optional = [
  ...words('docker-init docker-proxy blkid bridge env hostname ipvsadm ps unpigz xz'),
  ...['iptables', 'ip6tables'].flatMap((name) =>
    ['', '-nft', '-legacy'].flatMap((variant) => ['', '-save', '-restore'].map((use) => name + variant + use)),
  ),
];

/** Searched before the user's PATH, which may hold wrapper scripts that would not work in the image. */
const SYSTEM_PATH = '/usr/sbin:/usr/bin:/sbin:/bin:/usr/libexec/docker:/usr/local/libexec/docker';
const trustedCertificates = words('/etc/ssl/certs/ca-certificates.crt /etc/pki/tls/certs/ca-bundle.crt');

export interface HostImage {
  /** Required programs that this machine does not have. */
  readonly lacking: readonly string[];
  /** Whether the recommended programs are present too. */
  readonly isComplete: boolean;
  /** @param node the Node.js that it gets */
  source(node: string): Promise<ImageSource>;
}

export function hostImage(context: Pick<Context, 'environment' | 'signal'>): HostImage {
  const path = `${SYSTEM_PATH}:${context.environment['PATH'] ?? ''}`;
  const programs = new Map<string, string>();
  for (const name of [...requiredPrograms, ...recommended, ...optional]) {
    const found = findSystemProgram(name, { PATH: path });
    if (found !== undefined) {
      programs.set(name, realpathSync(found));
    }
  }
  return {
    lacking: requiredPrograms.filter((name) => !programs.has(name)),
    isComplete: [...requiredPrograms, ...recommended].every((name) => programs.has(name)),
    source: (node) => buildSource(context, new Map([['node', node], ...programs])),
  };
}

async function buildSource(
  context: Pick<Context, 'environment' | 'signal'>,
  programs: ReadonlyMap<string, string>,
): Promise<ImageSource> {
  const { files, links } = await filesOfPrograms(context, programs);
  const certificates = trustedCertificates.find(existsSync);
  if (certificates !== undefined) {
    files.set('etc/ssl/certs/ca-certificates.crt', certificates);
  }
  const stamps = [...files].map(([to, from]) => [to, statSync(from).size, statSync(from).mtimeMs]);
  const contentKey = createHash('sha256')
    .update(JSON.stringify([stamps, links, skeleton]))
    .digest('hex')
    .slice(0, 16);
  return {
    reference: `wherry/host:${contentKey}`,
    contentKey,
    config: { Env: ['PATH=/usr/bin'] },
    layers: async () => [[...skeleton, ...(await readEntries(files)), ...links]],
  };
}

const text = (path: string, content: string): LayerEntry => ({
  kind: 'file',
  path,
  mode: 0o644,
  content: Buffer.from(content),
});

const skeleton: readonly LayerEntry[] = [
  { kind: 'link', path: 'bin', target: 'usr/bin' },
  { kind: 'link', path: 'sbin', target: 'usr/bin' },
  { kind: 'link', path: 'var/run', target: '../run' },
  { kind: 'folder', path: 'run', mode: 0o755 },
  { kind: 'folder', path: 'root', mode: 0o700 },
  { kind: 'folder', path: 'tmp', mode: 0o1777 },
  text('etc/passwd', 'root:x:0:0:root:/root:/bin/sh\n'),
  text('etc/group', 'root:x:0:\ndocker:x:999:\n'),
  text('etc/nsswitch.conf', 'hosts: files dns\n'),
  text('etc/os-release', 'ID=linux\nPRETTY_NAME="Wherry container"\n'),
];
