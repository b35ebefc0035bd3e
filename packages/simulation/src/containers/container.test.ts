// biome-ignore-all lint/suspicious/noTemplateCurlyInString: they are the shell's
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { seededRandom } from '@wherry/daemon';
import { expect, it, onTestFinished } from 'vitest';
import { isIncomplete } from '../sh/parse.ts';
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

/** Each with what BusyBox 1.35 prints, and its exit code. */
const scripts = [
  ['echo hi; exit 3', 'hi\n=3'],
  [String.raw`printf '[%s]' 'b c'"d e"f b\ c \' "\"\\\$\n" '' b#c # d`, String.raw`[b cd ef][b c][']["\$\n][][b#c]=0`],
  [
    'printf "[%s]" $COLOUR "$COLOUR" $NONE "$NONE" "^x$" {.items[*]}',
    '[dark][green][dark green][][^x$][{.items[*]}]=0',
  ],
  ['echo ${NONE:-a b} ${#COLOUR} ${COLOUR%% *} ${COLOUR#*r} ${COLOUR:+set}', 'a b 10 dark k green set\n=0'],
  ['i=0; while [ $i -lt 3 ]; do echo -n $i; i=$((i + 1)); done', '012=0'],
  ['for i in $(seq 1 9); do [ $i = 2 ] && continue; [ $i = 4 ] && break; echo $i; done', '1\n3\n=0'],
  [
    'until test -f ok; do echo waiting; touch ok; done; rm ok; cat ok',
    "waiting\ncat: can't open 'ok': No such file or directory\n=1",
  ],
  ['if false; then echo a; elif [[ -n "$COLOUR" && 1 -le 2 ]]; then echo b; else echo c; fi', 'b\n=0'],
  ['case web-0 in *-1) echo one;; db|*-[0-9]) echo first;; esac', 'first\n=0'],
  ['f() { local a=$1; echo $# $a; return 4; }; a=x; f "1 2" 3; echo $? $a', '2 1 2\n4 x\n=0'],
  ['set -e; false || echo a; false && echo b; ! true; if false; then :; fi; false; echo c', 'a\n=1'],
  ['set -u; echo $NONE; echo on', 'sh: NONE: parameter not set\n=2'],
  ['set -o pipefail; false | true; echo $?; (exit 5); echo $?; a=$(exit 6); echo $?', '1\n5\n6\n=0'],
  ["cat <<EOF >a; cat <<'END' >>a\n$COLOUR \\$ `echo x`\nEOF\n$COLOUR\nEND\ncat a", 'dark green $ x\n$COLOUR\n=0'],
  ['printf "b 1\\na 2\\nb 3\\n" | cut -d" " -f1 | sort | uniq -c | tail -n 1', '      2 b\n=0'],
  ['seq 3 | while read n; do echo $((n * n % 5)); done | tr "\\n" ,', '1,4,4,=0'],
  ['echo -n admin | base64 | tee a; base64 -d a; echo -e "\\ta"', 'YWRtaW4=\nadmin\ta\n=0'],
  [
    'mkdir -p a/b; echo 1 > a/b/x.txt; cp -r a c; mv c/b/x.txt c/y.txt; ls c; echo c/*.txt c/*.no',
    'b\ny.txt\nc/y.txt c/*.no\n=0',
  ],
  ['echo a > no/file; ls no 2>&1 >/dev/null | wc -l', "sh: can't create no/file: nonexistent directory\n1\n=0"],
  ['printf "#!/bin/sh\\necho $1 \\$1" > s; chmod +x s; ./s a; A=b sh -c "echo \\$A"; echo $A', 'a\nb\n\n=0'],
  ['trap "echo bye" EXIT; sleep 0.01 & wait; echo done; exit 1', 'done\nbye\n=1'],
  ['set -- a "b c"; for x in "$@"; do echo $x; done; shift 2; for x in "$@"; do echo no; done', 'a\nb c\n=0'],
  ['for i in {1..3}; do echo $i; done; notexist', '{1..3}\nsh: notexist: not found\n=127'],
];

it.each(scripts)('runs %s', async (script, expected) => expect(await start(script).result()).toBe(expected));

it.skipIf(spawnSync('busybox').error !== undefined)('the real BusyBox gives those results', () => {
  const results = scripts.map(([script]) => {
    const cwd = mkdtempSync(join(tmpdir(), 'wherry-sh-'));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    const env = { PATH: process.env.PATH, COLOUR: 'dark green' };
    const { stdout, status } = spawnSync('busybox', ['sh', '-c', `exec 2>&1; ${script}`], { cwd, env });
    return [script, `${stdout}=${status}`];
  });
  expect(results).toEqual(scripts);
});

it.each([
  ['touch /tmp/a; touch /a', { user: 1000 }, 'touch: /a: Permission denied\n=1'],
  ['touch /tmp/a', { isReadOnly: true }, 'touch: /tmp/a: Read-only file system\n=1'],
  ['curl web', {}, 'sh: curl: not found\n=127'],
  ['wget web', { image: 'nginx' }, 'sh: 1: wget: not found\n=127'],
  ['echo {1..3}; cat a', { image: 'ubuntu', shell: 'bash' }, '1 2 3\ncat: a: No such file or directory\n=1'],
  ['sleep 90; date; hostname', {}, 'Wed Jan  1 00:01:30 UTC 2025\nweb\n=0'],
  ['echo a; fi', {}, 'sh: syntax error: a command is missing before "fi"\n=2'],
])('runs %s with %j', async (script, options, expected) =>
  expect(await start(script, options).result()).toBe(expected));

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
