import { expect, test } from 'vitest';
import { missingCapabilities } from './capabilities.ts';
import { decideEngine } from './decide.ts';

const facts = {
  platform: 'linux',
  isRoot: true,
  kernel: '6.1.0-18-amd64',
  hostname: 'laptop',
  missingCapabilities: [],
  hasApt: true,
  hasSystemd: false,
  missingPrograms: [],
};
const usual = { host: 'unix:///var/run/docker.sock' };
const other = { host: 'unix:///tmp/other.sock' };
const answers = (changed = {}) => ({
  kind: 'answers',
  info: { OSType: 'linux', KernelVersion: facts.kernel, Name: facts.hostname, ...changed },
});
const absent = { kind: 'absent', why: 'ENOENT' };
const because = (kind, reason) => ({ kind, reason: expect.stringMatching(reason) });

test.each([
  ['root beside an engine', {}, usual, answers(), { kind: 'use', install: [] }],
  [
    'an engine whose program is elsewhere',
    { missingPrograms: ['dockerd'] },
    other,
    answers(),
    { kind: 'use', install: [] },
  ],
  ['an engine and no nft', { missingPrograms: ['nft'] }, usual, answers(), { kind: 'use', install: ['nftables'] }],
  [
    'no nft and no apt',
    { missingPrograms: ['nft', 'conntrack'], hasApt: false },
    usual,
    answers(),
    { kind: 'use', install: [] },
  ],
  [
    'no ip and no apt',
    { missingPrograms: ['ip'], hasApt: false },
    usual,
    answers(),
    because('container', /ip not found/),
  ],
  ['a member of group docker', { isRoot: false }, usual, answers(), because('container', /not run as root/)],
  [
    'a Mac',
    { platform: 'darwin', isRoot: false },
    other,
    answers({ KernelVersion: '6.12.5-linuxkit' }),
    because('container', /not on this host/),
  ],
  [
    'root and Docker Desktop for Linux',
    {},
    other,
    answers({ Name: 'docker-desktop' }),
    because('container', /not on this host/),
  ],
  ['root and Podman', {}, usual, answers({ Components: [{ Name: 'Podman Engine' }] }), because('container', /Podman/)],
  [
    'root and the snap',
    {},
    usual,
    answers({ DockerRootDir: '/var/snap/docker/common/var-lib-docker' }),
    because('container', /snap/),
  ],
  [
    'the snap with another data root',
    {},
    usual,
    answers({ OperatingSystem: 'Ubuntu Core 22' }),
    because('container', /snap/),
  ],
  ['a stopped snap', { hasDockerSnap: true }, usual, absent, because('unavailable', /snap start docker/)],
  [
    "the snap's socket is root's",
    { isRoot: false, hasDockerSnap: true },
    usual,
    { kind: 'denied' },
    because('unavailable', /addgroup --system docker/),
  ],
  [
    'Podman without its socket',
    { isRoot: false, hasPodman: true, missingPrograms: ['dockerd'] },
    usual,
    absent,
    because('unavailable', /systemctl --user enable --now podman.socket/),
  ],
  [
    'a rootless engine under cgroup v1',
    { isRoot: false },
    other,
    answers({ SecurityOptions: ['name=rootless'], CgroupVersion: '1' }),
    because('unavailable', /cgroup v2/),
  ],
  ['root and a remote engine', {}, { host: 'ssh://far' }, answers(), because('container', /not on this host/)],
  [
    'root and a rootless engine',
    {},
    other,
    answers({ SecurityOptions: ['name=rootless'] }),
    because('container', /rootless/),
  ],
  [
    'root without CAP_NET_ADMIN',
    { missingCapabilities: ['NET_ADMIN'] },
    usual,
    answers(),
    because('container', /CAP_NET_ADMIN/),
  ],
  [
    'an engine for Windows containers',
    {},
    usual,
    answers({ OSType: 'windows' }),
    because('refused', /Switch it to Linux/),
  ],
  ['an engine on an old kernel', {}, usual, answers({ KernelVersion: '4.19.0' }), because('unavailable', /too old/)],
  ['all installed, nothing running', {}, usual, absent, { kind: 'start', install: [] }],
  [
    'a bare Debian',
    { missingPrograms: ['dockerd', 'nft'] },
    usual,
    absent,
    { kind: 'start', install: ['docker.io', 'nftables'] },
  ],
  [
    'a bare Fedora',
    { missingPrograms: ['dockerd'], hasApt: false },
    usual,
    absent,
    because('unavailable', /dockerd not found/),
  ],
  ['no engine and an old kernel', { kernel: '4.19.0' }, usual, absent, because('unavailable', /too old/)],
  [
    'no engine and no CAP_SYS_ADMIN',
    { missingCapabilities: ['SYS_ADMIN'] },
    usual,
    absent,
    because('unavailable', /CAP_SYS_ADMIN/),
  ],
  ['a user without an engine', { isRoot: false }, usual, absent, because('unavailable', /join the group "docker"/)],
  [
    'a user outside group docker',
    { isRoot: false },
    usual,
    { kind: 'denied' },
    because('unavailable', /usermod -aG docker/),
  ],
  [
    'a Mac without an engine',
    { platform: 'darwin', isRoot: false },
    usual,
    absent,
    because('unavailable', /Docker Desktop or Colima/),
  ],
  ['root and a silent DOCKER_HOST', { missingPrograms: ['dockerd'] }, other, absent, because('refused', /other\.sock/)],
  ['a user and a silent DOCKER_HOST', { isRoot: false }, other, absent, because('unavailable', /other\.sock/)],
  [
    'a silent context',
    { isRoot: false },
    { ...other, context: 'colima' },
    absent,
    because('refused', /context "colima"/),
  ],
])('decideEngine: %s', (_, changed, endpoint, engine, decision) => {
  expect(decideEngine({ ...facts, ...changed }, endpoint, engine)).toEqual(decision);
});

test('missingCapabilities reads the effective set', () => {
  expect(missingCapabilities('Name:\tx\nCapEff:\t000001fffeffffff\n')).toEqual(['SYS_RESOURCE']);
  expect(missingCapabilities('CapEff:\t000001ffffffffff\n')).toEqual([]);
});
