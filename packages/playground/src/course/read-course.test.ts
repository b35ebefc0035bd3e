import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { diskFolder } from './disk-folder.ts';
import { textFolder } from './folder.ts';
import { commandsOf, filesOf } from './lesson.ts';
import { readAlone, readCourse } from './read-course.ts';
import { pageWithCourse } from './site.ts';

const lesson = (run, more = '') =>
  `# Größe\n\n## Predict\n\nWhich?\n\n- **A.** a\n- **B.** b\n\n## Run\n\n    wherry lab run ${run}\n\n## Answer\n\n**A.** ${more}\n`;
const experiment = (step) => `title: t\nsteps:\n  - wait: 1s\n  - ${step}\n`;
const challenge = (step = 'wait: 1s', command = 'ls') => `title: t
difficulty: easy
complaint: c
setup:
  - ${step}
check: [{ symptom: s, steps: [{ wait: 1s }] }]
hints: [a, 'Try "kubectl diff -f ../apps/fixed.yaml".']
solution: { cause: c, commands: ['${command}'] }
`;
const manifest = 'kind: Pod\n';

const course = {
  'README.md': '# A course\n\nWelcome.\n\n## For teachers\n\nPrivate.\n',
  '10-last.md': lesson('pod-deleted', '[Before](my%20lessons/2%20first.md), `kubectl get apps`'),
  '2-dir.md': lesson('all.yaml'),
  'all.yaml': experiment('load: apps/web'),
  'my lessons/2 first.md': lesson('"../my runs/one.yaml"', '[It](../apps/my%20app.yaml)'),
  'my runs/one.yaml': experiment(`run: apply -f "../apps/my app.yaml"`),
  'challenges/1-fix.yaml': challenge('run: apply -f ../apps/web/a.yaml', 'cat ../apps/fixed.yaml | kubectl apply -f -'),
  'apps/my app.yaml': manifest,
  'apps/fixed.yaml': manifest,
  'apps/web/a.yaml': manifest,
  'apps/web/more/b.yml': manifest,
};

/** @returns the course's folder, beside which there is a file outside.yaml */
function write(files) {
  const parent = mkdtempSync(join(tmpdir(), 'wherry-course-'));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  for (const [path, content] of Object.entries({ ...files, '../outside.yaml': manifest })) {
    mkdirSync(dirname(join(parent, 'course', path)), { recursive: true });
    writeFileSync(join(parent, 'course', path), content);
  }
  return join(parent, 'course');
}

const readFolder = (folder) => readCourse(diskFolder(folder, () => false));
const read = (files) => readFolder(write(files));

test('a course has its parts in order, and only the files that they name', () => {
  const unnamed = { 'notes.md': 'Grades', 'big.yaml': 'x'.repeat(1 << 20), '.old/1.md': '## Predict' };
  const site = { 'site/wherry-version.txt': '', 'site/1.md': '## Predict' };
  const { title, introduction, lessons, challenges, files } = read({ ...course, ...unnamed, ...site });
  expect([title, introduction]).toEqual(['A course', [{ tag: 'p', children: ['Welcome.'] }]]);
  expect(lessons.map(({ file }) => file)).toEqual(['2-dir.md', '10-last.md', 'my lessons/2 first.md']);
  expect(challenges).toMatchObject([{ name: 'fix', solutionFiles: ['apps/fixed.yaml'] }]);
  expect(challenges[0].hints.map(commandsOf)).toEqual([[], ['kubectl diff -f apps/fixed.yaml']]);
  expect({ ...files, 'README.md': course['README.md'] }).toEqual(course);
  expect(files).not.toHaveProperty(['README.md']);
  expect(lessons[1].explanation[0].children[0]).toMatchObject({ tag: 'part', href: 'my lessons/2 first.md' });
});

test('a part that is read alone has its own files, with paths from the folder, and is the same when read from those', () => {
  const folder = diskFolder(write(course), () => false);
  const alone = (file) => {
    const first = readAlone(folder, file);
    expect(readAlone(textFolder(first.course.files), file)).toEqual(first);
    return first;
  };
  const first = alone('my lessons/2 first.md');
  expect(first.part.experiment).toMatchObject({ name: 'one', steps: [{}, { command: "apply -f 'apps/my app.yaml'" }] });
  expect(Object.keys(alone('10-last.md').course.files)).toEqual(['10-last.md']);
  const fix = alone('challenges/1-fix.yaml');
  expect(fix.part.challenge.setup[0].command).toBe('apply -f apps/web/a.yaml');
  expect(fix.part.challenge.solution.commands).toEqual(['cat apps/fixed.yaml | kubectl apply -f -']);
  expect(fix.course.id).not.toBe(first.course.id);
});

test('the editor begins without the files of answers, hints and solutions', () => {
  const first = lesson('all.yaml').replace('Which?', '[Which?](apps/web/a.yaml)');
  const { editorFiles, challenges } = read({ ...course, '2-dir.md': first });
  expect(editorFiles).toEqual(['apps/web/a.yaml']);
  expect(challenges[0].hints.map(filesOf)).toEqual([[], ['apps/fixed.yaml']]);
  expect(readAlone(textFolder(course), 'challenges/1-fix.yaml').course.editorFiles).toEqual([]);
});

test.each(['[a](b.md)', '[a](apps)'])('a lesson with the link %s is refused alone as it is in its course', (link) => {
  const folder = diskFolder(write({ ...course, '2-dir.md': lesson('all.yaml', link) }), () => false);
  for (const read of [() => readCourse(folder), () => readAlone(folder, '2-dir.md')]) {
    expect(read).toThrow(/^2-dir.md: line 16: (the course has no file|a link cannot lead to the folder)/);
  }
});

test.each([
  `kubectl patch deployment web -p '{"spec":{"replicas":1}}'`,
  'kubectl annotate pod a note="two words" b=""',
  String.raw`kubectl patch pod a -p "{\"spec\":{}}"`,
  `kubectl get nodes -o jsonpath='{.items[?(@.kind=="Node")]}' | grep "a b"`,
])('the command %s of a hint stays whole', (command) => {
  const hint = JSON.stringify(`It's "web": try "${command}", and then "wherry status". Don't wait.`);
  const [{ hints }] = read({ ...course, 'a.yaml': challenge().replace(/hints: .*/, `hints: [a, ${hint}]`) }).challenges;
  expect(commandsOf(hints[1])).toEqual([command, 'wherry status']);
});

const utf16 = (text) => Buffer.from(`\uFEFF${text}`, 'utf16le');

test.each([
  ['CRLF', (text) => text.replaceAll('\n', '\r\n')],
  ['a byte order mark', (text) => `\uFEFF${text}`],
  ['UTF-16', (text) => utf16(text.replaceAll('\n', '\r\n'))],
  ['UTF-16 big-endian', (text) => utf16(text).swap16()],
  ['no last line end', (text) => text.trimEnd()],
])('files with %s give the same course', (_, save) => {
  const saved = Object.fromEntries(Object.entries(course).map(([path, text]) => [path, save(text)]));
  expect({ ...read(saved), files: {} }).toEqual({ ...read(course), files: {} });
});

const many = (count, text) => Object.fromEntries(Array.from({ length: count }, (_, n) => [`apps/web/${n}.yaml`, text]));

test.each([
  [{ '2-dir.md': Buffer.from(`\n${lesson('all.yaml')}`, 'latin1') }, '2-dir.md: line 2: this is no text in UTF-8'],
  [{ '2-dir.md': Buffer.from(lesson('all.yaml'), 'utf16le') }, '2-dir.md: line 1: this is no text in UTF-8'],
  [{ '2-dir.md': lesson('al.yaml') }, /^2-dir.md: line 12: the course has no file "al.yaml".*all.yaml/],
  [{ '2-dir.md': lesson('../outside.yaml') }, `2-dir.md: line 12: "../outside.yaml" is outside the course's folder`],
  [{ '2-dir.md': lesson('all.yaml', '[a](../outside.yaml)') }, '2-dir.md: line 16: the link "../outside.yaml" leads'],
  [{ '2-dir.md': lesson('all.yaml', '[a](b.md)') }, '2-dir.md: line 16: the course has no file "b.md"'],
  [
    { '2-dir.md': lesson('all.yaml').replace(/## (Pre|Ans)/g, '## My $1') },
    '2-dir.md: line 3: a lesson has no section',
  ],
  [{ '2-dir.md': lesson('all.yaml').replace(/## (.*)/g, '## **$1**') }, '2-dir.md: line 3: a lesson has no section'],
  [{ 'all.yaml': experiment('apply: a.yaml') }, /^all.yaml: line 4: .*for a file, write "load: a.yaml"/],
  [{ 'my runs/one.yaml': experiment('load: apps/web') }, 'a path is relative to my runs/one.yaml'],
  [{ 'apps/my app.yaml': manifest + manifest }, 'apps/my app.yaml: line 2: A line "---" is missing'],
  [{ 'all.yaml': experiment('lod: a') }, 'all.yaml: line 4: there is no step "lod"'],
  [{ 'all.yaml': experiment('load: a.yaml') }, 'all.yaml: line 4: the course has no file "a.yaml"'],
  [{ 'all.yaml': experiment('load: apps/../../outside.yaml') }, /^all.yaml: line 4: .* is outside/],
  [{ 'all.yaml': experiment('run: apply -f /a.yaml') }, /^all.yaml: line 4: .* is outside/],
  [{ 'all.yaml': experiment('load: https://a.test/a.yaml') }, /^all.yaml: line 4: .* is outside/],
  [{ 'apps/my app.yaml': 'a: b\n c: d' }, /^my runs\/one.yaml: line 4: apps\/my app.yaml: .*line 2/],
  [{ 'b.yaml': challenge().replace('complaint', 'complain') }, 'b.yaml: line 3: this challenge has no key "complain"'],
  [{ 'b.yaml': challenge('{ fault: kill, target: store }') }, 'b.yaml: line 5: a challenge cannot have a fault'],
  [{ 'b.yaml': challenge('until: { writes: stopped }') }, 'b.yaml: line 5: a challenge cannot have the condition'],
  [
    { 'b.yaml': challenge('{ run: get pods, saveAs: pod }').replace('symptom: s', 'symptom: "{{pod}} is gone"') },
    'b.yaml: {{pod}} gets its value only in steps',
  ],
  [{ 'apps/web/a.yaml': '#'.repeat((256 << 10) + 1) }, 'all.yaml: line 4: apps/web/a.yaml is larger than 256 KiB'],
  [many(200, manifest), 'its limit of 200 files and 4 MiB'],
  [many(17, '#'.repeat(256 << 10)), 'its limit of 200 files and 4 MiB'],
  [{ ...many(20, manifest), 'b.yaml': challenge(undefined, 'kubectl apply -f apps/web') }, 'more than 20 files'],
])('mistake %# is named', (changes, message) => {
  expect(() => read({ ...course, ...changes })).toThrow(message);
});

test('a lesson may underline its headings, and a readme.md that quotes one is none', () => {
  const { title, lessons } = read({
    'readme.md': `# Mine\n\n## For teachers\n\n\`\`\`md\n${lesson('pod-deleted')}\`\`\`\n`,
    'a.md': lesson('pod-deleted').replace(/## (.*)/g, '$1\n---'),
  });
  expect([title, lessons.map(({ file }) => file)]).toEqual(['Mine', ['a.md']]);
});

test('a folder without a part is no course', () => {
  expect(() => read({ 'README.md': '# Empty' })).toThrow('it has neither a lesson');
});

test('a symbolic link is followed only within the folder', () => {
  const folder = write({ ...course, 'all.yaml': experiment('load: up/outside.yaml') });
  symlinkSync('apps/fixed.yaml', join(folder, 'inside.yaml'));
  symlinkSync('..', join(folder, 'up'));
  expect(() => readFolder(folder)).toThrow('all.yaml: line 4: up/outside.yaml is a symbolic link that leads out');
  writeFileSync(join(folder, 'all.yaml'), experiment('load: inside.yaml'));
  expect(readFolder(folder).files['inside.yaml']).toBe(manifest);
});

test("no text of a course ends its element of the site's page", () => {
  const foreign = { title: "</script><!-- $& $' </head>" };
  const [, json] = /^<head><script [^>]*>([^<]*)<\/script>\n<\/head>$/.exec(pageWithCourse('<head></head>', foreign));
  expect(JSON.parse(json)).toEqual(foreign);
});
