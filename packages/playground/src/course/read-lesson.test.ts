import { expect, test } from 'vitest';
import { textFolder } from './folder.ts';
import { readCourse } from './read-course.ts';

const least = `# 1. A title

## Predict

Which?

- **A.** One.
- **B.** *Two*.

## Run

\`\`\`sh
wherry lab run leader-kill --simulate
\`\`\`

## Answer

**B.** Because.
`;

const whole = `${least
  .replace(
    'title\n',
    'title\n<!-- map: api, services web db -->\n\nSee [the store](../../operate/store.md#backups) and\n`<b>`.\n',
  )
  .replace('*Two*.\n', '*Two*.\n- **C.** Three.\n')
  .replace('**B.** Because.', '<details>\n<summary>Show the answer</summary>\n\n**C.** Because.\n\n</details>')}
## Try it in the playground

\`\`\`sh
kubectl get pods
wherry status
\`\`\`

## Questions

*Why?* Therefore.

## Source

- [Raft](../../../packages/store/src/raft/raft.ts)

<!-- result: fault -->
`;

const read = (markdown) => readCourse(textFolder({ '1.md': markdown })).lessons[0];
const element = (tag, ...children) => ({ tag, children });
const link = (text, href) => ({ ...element('a', text), href });

test.each(['\n', '\r\n'])('a lesson with the line end %j becomes a tree, with links into the site', (lineEnd) => {
  const store = link('the store', 'docs/operate/store.html#backups');
  const markdown = whole.replace('leader-kill', 'rollout-stuck').replaceAll('\n', lineEnd);
  expect(read(markdown)).toEqual({
    file: '1.md',
    title: '1. A title',
    isWarmUp: false,
    experiment: 'rollout-stuck',
    result: 'fault',
    subject: [{ part: 'api' }, { part: 'services', only: ['web', 'db'] }],
    introduction: [element('p', 'See ', store, ' and', ' ', element('code', '<b>'), '.')],
    question: [element('p', 'Which?')],
    choices: [['One.'], [element('em', 'Two'), '.'], ['Three.']],
    right: 2,
    explanation: [element('p', 'Because.')],
    exercises: [element('command', 'kubectl get pods'), element('command', 'wherry status')],
    questions: [{ question: ['Why?'], answer: [' Therefore.'] }],
    source: [element('ul', element('li', link('Raft', 'docs/source/packages/store/src/raft/raft.ts.html')))],
  });
});

test('a lesson needs only a question, two choices, an experiment and an answer', () => {
  const lesson = read(least);
  expect(lesson).toMatchObject({ right: 1, subject: [], introduction: [], exercises: [], questions: [], source: [] });
  expect(read(least.replace('One.\n', 'One.\n\n')).choices).toEqual(lesson.choices);
});

test.each([
  ['Get <pod>.', [element('p', 'Get ', '<pod>', '.')]],
  ['<script>alert(1)</script>', [element('p', '<script>alert(1)</script>')]],
  ['<img src="https://a.test/b.png">', [element('p', '<img src="https://a.test/b.png">')]],
  ['[a](javascript:alert(1))', [element('p', '[a](javascript:alert(1))')]],
  ['[a](https://a.test/) <!-- b -->', [element('p', link('a', 'https://a.test/'), ' ')]],
  ['### More\n\n> Quoted', [element('h4', 'More'), element('blockquote', element('p', 'Quoted'))]],
  ['```yaml\n## a\nb: c\n```', [element('pre', '## a\nb: c')]],
  ['```sh\nkubectl get \\\n  pods\n```', [element('command', 'kubectl get pods')]],
  ['```console\n$ kubectl get pods\nNAME\n```', [element('command', 'kubectl get pods'), element('pre', 'NAME')]],
])('the text %j is shown as it is meant, and is never markup', (text, prose) => {
  expect(read(least.replace('Which?', text)).question).toEqual(prose);
});

test.each([
  ['# 1. A title', 'A title', 1, 'a lesson must begin with its title'],
  ['## Answer', '## Anwser', 16, 'a lesson has no section "Anwser"'],
  ['## Answer', '## Run', 16, 'the section "Run" is given twice'],
  ['## Answer', '', 1, 'this lesson needs a section "## Answer"'],
  ['Which?', '', 3, '"Predict" needs a question'],
  ['- **B.** *Two*.', '', 3, '"Predict" needs a question, and then a list of 2 to 6 choices'],
  ['- **B.**', '- **C.**', 8, 'this choice must begin with "**B.**"'],
  ['**B.** Because', 'Because', 18, `"Answer" must begin with the right choice's letter`],
  [
    '**B.** Because',
    '**C.** Because',
    18,
    `"Answer" must begin with the right choice's letter, from "**A.**" to "**B.**"`,
  ],
  ['wherry lab run', 'run', 10, '"Run" needs a line'],
  ['leader-kill', 'leader-kil', 13, 'There is no experiment "leader-kil"'],
  ['leader-kill', 'flood', 13, 'the playground cannot run flood: it overloads a daemon'],
  ['--simulate', '--set a=b', 13, 'the playground runs an experiment as its file has it, so it cannot take "--set"'],
  ['Which?', 'Which\n![a](https://a.test/b.png)', 6, 'a course cannot show an image'],
  ['Which?', '[a](//a.test/b)', 5, 'the link "//a.test/b" leads neither'],
  ['Which?', '[a](data:image/png;base64,AA)', 5, 'the link "data:image/png;base64,AA" leads neither'],
  ['Because.', 'Because.\n\n<!-- map: etcd -->', 20, 'the map has no part "etcd", only store, api'],
  ['Because.', 'Because.\n\n<!-- result: x -->', 20, 'no step of leader-kill has the name or the phase "x"'],
  ['Because.', 'Because.\n\n## Questions\n\nWhy?', 22, 'each paragraph of "Questions" must begin with its question'],
])('with %j replaced by %j, the message names the file and line %i', (right, wrong, line, problem) => {
  expect(() => read(least.replace(right, wrong))).toThrow(`1.md: line ${line}: ${problem}`);
});
