import { expect, test } from 'vitest';
import { readLesson } from './read-lesson.ts';

const whole = `# 1. A title
<!-- map: api, services web db -->

See [the store](../../operate/store.md#backups) and
\`<b>\`.

## Predict

Which?

- **A.** One.
- **B.** *Two*.
- **C.** Three.

## Run

\`\`\`sh
wherry lab run mine --simulate
\`\`\`

## Answer

<details>
<summary>Show the answer</summary>

**C.** Because.

</details>

## Try it in the playground

\`\`\`sh
kubectl get pods
wherry status
\`\`\`

## Questions

*Why?* Therefore.

## Source

- [Raft](../../../packages/store/src/raft/raft.ts)
`;

const element = (tag, ...children) => ({ tag, children });
const link = (text, href) => ({ ...element('a', text), href });

test.each(['\n', '\r\n'])('a lesson with the line end %j becomes a tree, with links into the site', (lineEnd) => {
  const store = link('the store', 'docs/operate/store.html#backups');
  expect(readLesson('1.md', whole.replaceAll('\n', lineEnd), ['mine'])).toEqual({
    title: '1. A title',
    isWarmUp: false,
    experiment: 'mine',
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

test.each([
  ['# 1. A title', '', 'it must begin with a title'],
  ['## Questions', '## FAQ', 'it needs a section "## Questions"'],
  ['*Why?* Therefore.', '', 'it needs a section "## Questions"'],
  ['## Source', '## More\n\nText.\n\n## Source', 'it may have only the sections'],
  ['<!-- map: api, services web db -->', '', 'it needs a line such as "<!-- map: '],
  ['map: api', 'map: etcd', 'the map has no part "etcd", only store, api'],
  ['Which?', '', '"Predict" needs a question'],
  ['- **C.** Three.', '', '"Predict" needs a question and a list of three answers'],
  ['**C.** Because', 'Because', '"Answer" must begin with the right letter'],
  ['run mine', 'run other', '"Run" needs a line'],
  ['*Why?*', 'Why?', 'each paragraph of "Questions" must begin with its question'],
  ['Because.', 'Because <script>', 'the playground cannot show html_inline "<script>"'],
  ['Which?', '> Which?', 'the playground cannot show <blockquote>'],
])('with %j replaced by %j, the message names the file and the part', (right, wrong, problem) => {
  expect(() => readLesson('1.md', whole.replace(right, wrong), ['mine'])).toThrow(`lesson 1.md: ${problem}`);
});
