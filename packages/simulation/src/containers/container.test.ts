// biome-ignore-all lint/suspicious/noTemplateCurlyInString: they are the shell's
import { seededRandom } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { isIncomplete } from '../sh/parse.ts';
import { scripts } from '../testing/busybox-scripts.ts';
import { Life } from '../time/life.ts';
import { Timeline } from '../time/timeline.ts';
import { Container } from './container.ts';
import { ContainerFiles } from './container-files.ts';
import { whatIsNotSimulated } from './foresee.ts';
import { imageOf, pullFailure } from './images.ts';
import { rootFiles } from './root-files.ts';

function start(script, { image: reference = 'busybox', user = 0, isReadOnly = false, shell = 'sh' } = {}) {
  const timeline = new Timeline(setImmediate);
  const clock = new Life(timeline);
  const image = imageOf(reference);
  const container = new Container({
    image,
    host: { clock, hostname: 'web', ip: '10.244.0.2' },
    random: seededRandom(1),
    files: () =>
      new ContainerFiles({ path: '/', volume: rootFiles(image, '/work'), subPath: '/', isReadOnly }, [], user),
    environment: new Map([['COLOUR', 'dark green']]),
    directory: '/work',
    user,
    groups: [user],
    onJobError: (error) => timeline.fail(error),
  });
  let output = '';
  const write = (text) => (output += text);
  const streams = { stdout: write, stderr: write, signal: new AbortController().signal };
  const ended = container.run([shell, '-c', script], streams, true).then((code) => `${output}=${code}`);
  return { container, clock, result: () => timeline.run(ended) };
}

it.each(scripts)('runs %s', async (script, expected) => expect(await start(script).result()).toBe(expected));

it.each([
  ['touch /tmp/a; touch /a', { user: 1000 }, 'touch: /a: Permission denied\n=1'],
  ['touch /tmp/a', { isReadOnly: true }, 'touch: /tmp/a: Read-only file system\n=1'],
  ['curl web', {}, 'sh: curl: not found\n=127'],
  ['wget web', { image: 'nginx' }, 'sh: 1: wget: not found\n=127'],
  ['echo {1..3}; cat a', { image: 'ubuntu', shell: 'bash' }, '1 2 3\ncat: a: No such file or directory\n=1'],
  ['sleep 90; date; hostname', {}, 'Wed Jan  1 00:01:30 UTC 2025\nweb\n=0'],
  ['echo a; fi', {}, 'sh: syntax error: a command is missing before "fi"\n=2'],
])('runs %s with %j', async (script, options, expected) =>
  expect(await start(script, options).result()).toBe(expected),
);

it.each([
  ['awk 1', 'the program "awk"'],
  ['ls -Z', 'the option -Z of ls'],
  ['cat /proc/meminfo', 'the file /proc/meminfo'],
  ['echo ${COLOUR/a/b}', 'the expansion'],
  ['f() { f; }; f', 'a recursion of more than 100 levels'],
  ['a=x; while :; do a=$a$a; done', 'a text of more than 4 MiB'],
  ['while :; do sleep 1h & done', 'more than 100 jobs'],
])('does not guess the result of %s', (script, what) => expect(start(script).result()).rejects.toThrow(what));

it('lets time pass in a loop that never waits', async () => {
  const { container, clock, result } = start('trap "exit 7" TERM; while :; do :; done');
  clock.setTimer(2_000, () => container.signal('TERM'));
  expect(await result()).toBe('=7');
});

it.each([
  ['sleep 60', '=0', 60_000],
  ['trap "exit 1" TERM; sleep 60', '=1', 60_000],
  ['trap "exit 1" TERM; sleep 60 & wait', '=1', 1_000],
])('after SIGTERM, the first process %s ends with %s at %d ms', async (script, expected, atMs) => {
  const { container, clock, result } = start(script);
  clock.setTimer(1_000, () => container.signal('TERM'));
  expect([await result(), clock.monotonicMs()]).toEqual([expected, atMs]);
});

it('tells an incomplete text from a wrong one', () => {
  const incomplete = ["a 'b", 'a "b\\"', 'a \\', 'a &&', 'a |', 'a $(b', 'for a in b; do c', 'a <<E | b', 'a <<E\nb'];
  expect(incomplete.filter((text) => !isIncomplete(text))).toEqual([]);
  expect(['a', '; a', 'a | | b', 'a >', 'a <<E\nb\nE', 'a <(b)', '('.repeat(999)].filter(isIncomplete)).toEqual([]);
});

it('refuses only images that certainly do not exist', () => {
  const missing = [
    'ngnix',
    'bussybox:1.37',
    'nginx:1.161',
    'nginx:1.91',
    'nginx:lates',
    'busybox:nope',
    'wherry/echo:9',
  ];
  expect(missing.filter((image) => pullFailure(image) === undefined)).toEqual([]);
  const others = [
    'nginx:1.7.9',
    'nginx:1.27-alpine',
    'docker.io/library/busybox:1.37.0-musl',
    'redis:7',
    'web:1',
    'me/ngnix',
  ];
  expect(others.filter(pullFailure)).toEqual([]);
});

it.each([
  [{ image: 'nginx' }, undefined],
  [{ image: 'python', command: ['sh', '-c', 'f() { exit 1; }; f'] }, undefined],
  [{ image: 'wherry/echo:1' }, undefined],
  [{ image: 'wherry/echo:1', command: ['node', '-e', '1'] }, 'a script for Node.js'],
  [{ image: 'redis' }, 'the image "redis"'],
  [{ image: 'perl', command: ['perl', '-e', '1'] }, 'the program "perl"'],
  [{ image: 'alpine', args: ['sh', '-c', 'while :; do echo $(apk info); done'] }, 'the program "apk"'],
])('foresees of %j that it lacks %s', (container, what) => expect(whatIsNotSimulated(container)).toBe(what));
