// Where the real Vagrant gets the box for deploy/vms/Vagrantfile. A folder stands in for the distributions' servers.
import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { repository } from '../../../harness/repository.ts';
import { run, succeed } from '../../../harness/run.ts';
import { testFolder } from '../../../harness/test-folder.ts';

const folder = testFolder('vagrant-boxes');
const state = join(folder, '.vagrant/wherry');
const DEBIAN = join(folder, 'cloud.debian.org/images/cloud/trixie/latest');
const IMAGE = 'debian-13-genericcloud-amd64.qcow2';
const UBUNTU = join(folder, 'cloud-images.ubuntu.com/jammy/current');
const BOX = 'jammy-server-cloudimg-amd64-vagrant.box';

const checksumOf = (hash: string, file: string) => createHash(hash).update(readFileSync(file)).digest('hex');

beforeEach(async () => {
  rmSync(folder, { recursive: true, force: true });
  for (const path of [DEBIAN, UBUNTU, join(folder, 'bin')]) {
    mkdirSync(path, { recursive: true });
  }
  copyFileSync(join(repository, 'deploy/vms/Vagrantfile'), join(folder, 'Vagrantfile'));
  await succeed('qemu-img', ['create', '-q', '-f', 'qcow2', join(DEBIAN, IMAGE), '1M']);
  const sums = `${'0'.repeat(128)}  ${IMAGE}.other\n${checksumOf('sha512', join(DEBIAN, IMAGE))}  ${IMAGE}\n`;
  writeFileSync(join(DEBIAN, 'SHA512SUMS'), sums);

  writeFileSync(join(folder, 'metadata.json'), '{"provider":"virtualbox"}');
  await succeed('tar', ['-cf', join(UBUNTU, BOX), '-C', folder, 'metadata.json']);
  writeFileSync(join(UBUNTU, 'SHA256SUMS'), `${checksumOf('sha256', join(UBUNTU, BOX))} *${BOX}\n`);
  // It has no VMs, and can make none.
  const virtualBox = 'case $1 in --version) echo 6.1.50r161033 ;; import) echo no import >&2; exit 1 ;; esac';
  writeFileSync(join(folder, 'bin/VBoxManage'), `#!/bin/sh\n${virtualBox}\n`, { mode: 0o755 });
});

afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** It ends after the download, for lack of the tarball, unless `settings` name one. */
async function vagrant(line: string, settings: object = {}): Promise<{ code: number | null; output: string }> {
  const environment = {
    PATH: `${folder}/bin:${process.env['PATH']}`,
    VAGRANT_HOME: join(folder, 'home'),
    VAGRANT_CHECKPOINT_DISABLE: 'true',
    VAGRANT_SERVER_URL: 'http://127.0.0.1:1',
    LIBVIRT_DEFAULT_URI: 'test:///default',
    WHERRY_RELEASE_MIRROR: `file://${folder}`,
    WHERRY_TARBALL: 'absent.tgz',
    ...settings,
  };
  const { code, stdout, stderr } = await run('vagrant', line.split(' '), {
    cwd: folder,
    environment,
    timeoutMs: 600_000,
  });
  return { code, output: stdout + stderr };
}

test("Debian's cloud image becomes a box for libvirt, with a disk from which cloud-init makes Vagrant's user", async () => {
  expect((await vagrant('up --provider libvirt')).output).toContain('"absent.tgz", which is no file');
  await succeed('tar', ['-xf', join(state, 'wherry-debian-13.box'), '-C', folder]);
  expect(await succeed('qemu-img', ['info', join(folder, 'root.img')])).toContain('virtual size: 20 GiB');
  await succeed('qemu-img', ['convert', join(folder, 'seed.img'), join(folder, 'seed.raw')]);
  expect(readFileSync(join(folder, 'seed.raw'), 'latin1')).toMatch(/CIDATA.*#cloud-config\n.*"name":"vagrant"/s);

  // A later cluster needs no server.
  expect(await vagrant(`box add --name wherry-debian-13 ${state}/wherry-debian-13.box`)).toMatchObject({ code: 0 });
  for (const path of [state, DEBIAN]) {
    rmSync(path, { recursive: true });
  }
  expect((await vagrant('up --provider libvirt')).output).toContain('"absent.tgz", which is no file');
});

test("VirtualBox gets Ubuntu's box", async () => {
  await vagrant('up --provider virtualbox', { WHERRY_TARBALL: 'Vagrantfile' });
  expect((await vagrant('box list')).output).toMatch(/^wherry-ubuntu-22.04 +\(virtualbox/);
});

test('WHERRY_BOX takes its place, and nothing is downloaded', async () => {
  const settings = { WHERRY_TARBALL: 'Vagrantfile', WHERRY_BOX: join(UBUNTU, BOX) };
  expect((await vagrant('up --provider virtualbox', settings)).output).not.toContain('SHA256SUMS');
  expect((await vagrant('box list')).output).toContain(`${BOX} (virtualbox`);
});

test.each([
  ['no image', () => rmSync(join(DEBIAN, IMAGE)), `Cannot download file://${DEBIAN}/${IMAGE}: `],
  ['another image', () => writeFileSync(join(DEBIAN, IMAGE), 'changed'), `${IMAGE} has the checksum `],
  [
    'a page in the place of the checksums',
    () => writeFileSync(join(DEBIAN, 'SHA512SUMS'), '<html>'),
    'has no checksum',
  ],
])('%s is an error that says what to do, and leaves no file', async (_, change, message) => {
  change();
  const { code, output } = await vagrant('up --provider libvirt');
  expect([code, output]).toEqual([1, expect.stringContaining(message)]);
  expect(output).toMatch(/"vagrant up" again.*WHERRY_RELEASE_MIRROR=file:.*WHERRY_BOX/s);
  expect(readdirSync(state)).toEqual(['certificate-key', 'token', 'upload']);
  expect(existsSync(join(folder, 'home/boxes/wherry-debian-13'))).toBe(false);
});
