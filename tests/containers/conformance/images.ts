import { hash } from 'node:crypto';
import {
  chmodSync,
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { SANDBOX_IMAGE_REFERENCE } from '@wherry/images';
import { debianMirror, ensurePackages } from '../../harness/debian.ts';
import { run, succeed } from '../../harness/run.ts';
import { folder, program, sourceFile } from './programs.ts';

const SLOW = { timeoutMs: 600_000 };
const official = 'k8s.gcr.io/e2e-test-images';
const older = 'gcr.io/kubernetes-e2e-test-images';
const path = 'ENV PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const tools = [
  'dnsutils',
  'curl',
  'netcat-openbsd',
  'iproute2',
  'iputils-ping',
  'wget',
  'procps',
  'net-tools',
  'iperf',
];
const digest = (text: string): string => hash('sha256', text).slice(0, 12);
/** An extra tag of the last image, derived from this file, so that images are rebuilt when it changes. */
const allMade = `wherry/conformance:${digest(readFileSync(import.meta.filename, 'utf8'))}`;

/**
 * Builds the images that the suite uses, under their official names, from Debian's programs and the suite's own. Needs
 * no registry.
 */
export async function ensureImages(): Promise<void> {
  // Wherry's sandbox image is equivalent to upstream's pause image.
  await succeed('docker', ['tag', SANDBOX_IMAGE_REFERENCE, 'k8s.gcr.io/pause:3.2']);
  if ((await run('docker', ['image', 'inspect', allMade])).code === 0) {
    return;
  }
  await ensurePackages(['debootstrap', 'busybox-static', 'etcd-server']);
  const debian = await debianTree();
  const busybox = await busyboxTree();
  const shell = [path, 'CMD ["sh"]'];
  const bash = [path, 'CMD ["/bin/bash"]'];

  for (const name of ['jessie-dnsutils:1.0', 'ipc-utils:1.0']) {
    await make(`${older}/${name}`, debian, {}, bash);
  }
  await make('perl:5.26', debian, {}, bash);
  const agnhost = {
    agnhost: program('agnhost'),
    'agnhost-2': program('agnhost'),
    'localhost.crt': sourceFile('test/images/agnhost/porter/localhost.crt'),
    'localhost.key': sourceFile('test/images/agnhost/porter/localhost.key'),
  };
  await make(`${official}/agnhost:2.21`, debian, agnhost, [path, 'ENTRYPOINT ["/agnhost"]', 'CMD ["pause"]']);
  await make('k8s.gcr.io/etcd:3.4.13-0', debian, { 'usr/local/bin/etcd': '/usr/bin/etcd' }, [path, 'CMD ["etcd"]']);

  for (const name of ['busybox:1.29', 'busybox:latest']) {
    await make(name, busybox, {}, shell);
  }
  await make(`${older}/nonroot:1.0`, busybox, {}, [...shell, 'USER 1234']);
  const server = { 'kube-sample-apiserver': program('kube-sample-apiserver') };
  await make(`${older}/sample-apiserver:1.17`, busybox, server, [path, 'ENTRYPOINT ["/kube-sample-apiserver"]']);
  for (const name of ['httpd:2.4.38-alpine', 'httpd:2.4.39-alpine', 'nginx:1.14-alpine', 'nginx:1.15-alpine']) {
    await make(name, busybox, webPages(), [
      path,
      'CMD ["httpd-foreground"]',
      'WORKDIR /usr/local/apache2',
      'EXPOSE 80',
    ]);
  }
  for (const name of ['nautilus', 'kitten']) {
    const pages = { agnhost: program('agnhost'), 'data.json': sourceFile(`test/images/${name}/html/data.json`) };
    await make(`${older}/${name}:1.0`, busybox, pages, ['ENTRYPOINT ["/agnhost","test-webserver"]', 'WORKDIR /']);
  }
  const boom = { boom: program('regression-issue-74839') };
  // This program is newer than the test, which does not pass POD_IP to it.
  const withAddress = 'ENTRYPOINT ["/bin/sh","-c","POD_IP=$(hostname -i) exec /boom"]';
  await make(`${older}/regression-issue-74839-amd64:1.0`, busybox, boom, [path, withAddress]);
  const setuid = { 'usr/local/bin/nnp': program('nnp') };
  await make(`${older}/nonewprivs:1.0`, busybox, setuid, [path, 'CMD ["nnp"]'], 0o4755);
  await succeed('docker', ['tag', `${older}/nonewprivs:1.0`, allMade]);
}

/** Builds an image from a directory tree and additional files. */
async function make(
  name: string,
  tree: string,
  files: Readonly<Record<string, string>>,
  changes: readonly string[],
  mode = 0o755,
): Promise<void> {
  const work = join(folder, 'image');
  rmSync(work, { recursive: true, force: true });
  cpSync(tree, work, { recursive: true, verbatimSymlinks: true });
  for (const [to, from] of Object.entries(files)) {
    const file = join(work, to);
    mkdirSync(join(file, '..'), { recursive: true });
    copyFileSync(from, file);
    chmodSync(file, mode);
  }
  const archive = `${work}.tar`;
  await succeed('tar', ['-C', work, '-cf', archive, '.'], SLOW);
  await succeed('docker', ['import', ...changes.flatMap((one) => ['--change', one]), archive, name], SLOW);
  rmSync(work, { recursive: true });
  rmSync(archive);
}

async function debianTree(): Promise<string> {
  const tree = join(folder, `debian-${digest(tools.join())}`);
  if (existsSync(tree)) {
    return tree;
  }
  const half = `${tree}.part`;
  rmSync(half, { recursive: true, force: true });
  const args = ['--variant=minbase', `--include=${tools.join(',')}`, 'bookworm', half, debianMirror()];
  await succeed('debootstrap', args, SLOW);
  for (const waste of ['var/cache/apt', 'var/lib/apt/lists', 'usr/share/doc', 'usr/share/locale', 'dev']) {
    rmSync(join(half, waste), { recursive: true, force: true });
  }
  // agnhost's upload directory.
  mkdirSync(join(half, 'uploads'));
  renameSync(half, tree);
  return tree;
}

async function busyboxTree(): Promise<string> {
  const tree = join(folder, 'busybox');
  rmSync(tree, { recursive: true, force: true });
  for (const part of ['bin', 'etc', 'root', 'tmp', 'usr/bin', 'var']) {
    mkdirSync(join(tree, part), { recursive: true });
  }
  chmodSync(join(tree, 'tmp'), 0o1777);
  copyFileSync('/bin/busybox', join(tree, 'bin/busybox'));
  const names = (await succeed('/bin/busybox', ['--list'])).split('\n').filter((name) => name && name !== 'busybox');
  for (const name of names) {
    symlinkSync('busybox', join(tree, 'bin', name));
  }
  writeFileSync(join(tree, 'etc/passwd'), 'root:x:0:0:root:/root:/bin/sh\n');
  writeFileSync(join(tree, 'etc/group'), 'root:x:0:\n');
  return tree;
}

/** The files that tests expect in the official httpd image: its index page and its program name. */
function webPages(): Readonly<Record<string, string>> {
  const page = join(folder, 'index.html');
  const command = join(folder, 'httpd-foreground');
  writeFileSync(page, '<html><body><h1>It works!</h1></body></html>\n');
  writeFileSync(command, '#!/bin/sh\nexec httpd -f -p 80 -h /usr/local/apache2/htdocs\n');
  return { 'usr/local/apache2/htdocs/index.html': page, 'usr/local/bin/httpd-foreground': command };
}
