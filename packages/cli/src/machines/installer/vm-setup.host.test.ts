// deploy/vms/setup.sh, and the manual's lines for Multipass, with mocks of the programs and a folder in the place of "/".
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';

const repository = join(import.meta.dirname, '../../../../..');
let folder: string;

const mock = (name: string, script: string) =>
  writeFileSync(join(folder, 'bin', name), `#!/bin/sh -e\n${script}\n`, { mode: 0o755 });

function shell(args: readonly string[], settings: object = {}) {
  const env = { PATH: `${folder}/bin:/usr/bin:/bin`, ...settings };
  return spawnSync('/bin/sh', args, { cwd: folder, env, encoding: 'utf8' });
}

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'wherry-vm-setup-'));
  for (const path of ['bin', 'etc/kubernetes']) {
    mkdirSync(join(folder, path), { recursive: true });
  }
  writeFileSync(join(folder, 'etc/kubernetes/admin.conf'), 'administrator');
});

afterEach(() => rmSync(folder, { recursive: true }));

describe.each(['init', 'control-plane', 'worker'])('setup.sh in the role %s', (ROLE) => {
  const settings = { ROLE, TOKEN: 'abcdef.0123456789abcdef', ENDPOINT: 'api', CERTIFICATE_KEY: 'a'.repeat(64) };
  const setUp = (FAILS = '') => shell(['setup.sh'], { ...settings, FAILS });
  const kubeadmRuns = () => readFileSync(join(folder, 'runs'), 'utf8').length;

  beforeEach(() => {
    const script = readFileSync(join(repository, 'deploy/vms/setup.sh'), 'utf8');
    writeFileSync(join(folder, 'setup.sh'), script.replace(/\/(etc|root)\b/g, `${folder}/$1`));
    for (const file of ['get-wherry.sh', 'etc/kubernetes/kubeadm.yaml', 'runs']) {
      writeFileSync(join(folder, file), '');
    }
    for (const name of ['systemctl', 'swapoff', 'wherry', 'kubectl']) {
      mock(name, '');
    }
    mock('id', 'echo 0');
    mock('curl', 'echo jws-kubeconfig-abcdef');
    mock(
      'kubeadm',
      `case "$1 $2" in token* | 'init phase') exit ;; esac
      printf . >>runs
      [ "$FAILS" != early ]
      touch etc/kubernetes/kubelet.conf
      [ "$FAILS" != late ]`,
    );
  });

  test('fails again after a failed kubeadm, until "kubeadm reset"', () => {
    expect(setUp('late')).toMatchObject({ status: 1, stderr: expect.stringContaining('"kubeadm reset"') });
    expect(setUp()).toMatchObject({ status: 1, stderr: expect.stringContaining('"kubeadm reset"') });
    rmSync(join(folder, 'etc/kubernetes/kubelet.conf'));
    expect([setUp().status, setUp().status, kubeadmRuns()]).toEqual([0, 0, 2]);
  });

  test("puts no secret into a program's arguments", () => {
    mock('kubeadm', 'echo "$*" >>arguments; for word; do :; done; [ ! -e "$word" ] || cat "$word" >>read');
    for (const name of ['sed', 'awk', 'grep']) {
      mock(name, `echo "$*" >>arguments; PATH=/usr/bin:/bin exec ${name} "$@"`);
    }
    writeFileSync(join(folder, 'etc/kubernetes/kubeadm.yaml'), 'kind: InitConfiguration\n');
    expect(setUp().status).toBe(0);
    const secrets = [settings.TOKEN, ...(ROLE === 'worker' ? [] : [settings.CERTIFICATE_KEY])];
    for (const secret of secrets) {
      expect(readFileSync(join(folder, 'arguments'), 'utf8')).not.toContain(secret);
      expect(readFileSync(join(folder, 'read'), 'utf8')).toContain(secret);
    }
  });

  test('repeats a kubeadm that has written nothing', () => {
    expect([setUp('early').status, setUp().status, kubeadmRuns()]).toEqual([1, 0, 2]);
  });

  test('leaves a node alone that an earlier release or the user has made', () => {
    writeFileSync(join(folder, 'etc/kubernetes/kubelet.conf'), '');
    expect([setUp().status, kubeadmRuns()]).toEqual([0, 0]);
  });
});

test('the lines for Multipass fetch the kubeconfig without the output of "multipass exec"', () => {
  const manual = readFileSync(join(repository, 'docs/operate/vms.md'), 'utf8');
  const [lines] = /^launch\(\).*?(?=^```)/ms.exec(manual);
  mkdirSync(join(folder, 'home/ubuntu'), { recursive: true });
  mock('sudo', 'exec $(echo "$*" | sed "s| /| ./|g; s/ -o ubuntu//")');
  // Where that output is not a terminal, Multipass may hang after 4,096 bytes of it.
  mock(
    'multipass',
    `case $1 in
      exec) shift 3; "$@" >/dev/null ;;
      transfer) cp "home/ubuntu/\${2#control-plane-1:}" "$3" ;;
    esac`,
  );
  expect(shell(['-ec', lines])).toMatchObject({ status: 0 });
  expect(readFileSync(join(folder, 'kubeconfig'), 'utf8')).toBe('administrator');
  expect(statSync(join(folder, 'kubeconfig')).mode & 0o777).toBe(0o600);
});
