import { expect, it } from 'vitest';
import { cleanStartError, foreseenStartError, startErrorOfRefusal } from './start-errors.ts';

const prefix =
  'failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: ';

it.each([
  [{ workingDir: 'tmp' }, `${prefix}Cwd must be an absolute path: unknown`],
  [
    { command: [''] },
    `${prefix}unable to start container process: exec: "": executable file not found in $PATH: unknown`,
  ],
  [{ workingDir: '/tmp', command: ['sh', ''] }, undefined],
  [{ workingDir: '' }, undefined],
])('a container with %j has the start error %s', (spec, message) => {
  expect(foreseenStartError(spec)).toBe(message);
});

it.each([
  ['Cannot mkdir: /etc/passwd is not a directory', 'mkdir /etc/passwd: not a directory'],
  ['mkdir /var/lib/docker/overlay2/f00/merged/etc/passwd: not a directory', 'mkdir /etc/passwd: not a directory'],
  ['No command specified', undefined],
])('the refusal "%s" is the start error %s', (refusal, cause) => {
  expect(startErrorOfRefusal(refusal, '/etc/passwd')).toEqual(cause && expect.stringContaining(cause));
});

it.each(['', 'failed to create task for container: '])(
  'an error of runc after "%s" has containerd’s words',
  (start) => {
    const message = `${start}failed to create shim task: OCI runtime create failed: runc create failed: x`;
    expect(cleanStartError(message)).toBe(`${prefix}x`);
  },
);
