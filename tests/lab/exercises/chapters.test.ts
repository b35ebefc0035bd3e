// The output that each chapter shows is what its commands print in the playground.
// With WHERRY_TEST_REWRITE_BOOK=true, this writes the output into the chapters instead. Then check that their text still fits it.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tryItSection } from '../../../packages/playground/src/course/read-chapter.ts';
import { repository } from '../../harness/repository.ts';
import { exercises } from './copy.ts';
import { comparable, withOutput } from './transcript.ts';

const anyNode = [/node-\d/g, '<node>'];

/** What else is left to chance in one chapter. */
const chanceIn = {
  '1-store': [[/(?<=^(store-| +https:).*)\d+/g, '0']],
  '3-watches': [[/(?<=too old resource version: 1 )\(\d+\)/, '(<revision>)']],
  '6-kubelet': [anyNode],
  '7-services': [anyNode, [/echo-\w{8,10}-/, 'echo-']],
  '8-storage': [[/(?<=- )node-\d/, '<node>']],
  '9-failures': [[/(?<= on )node-\d/, '<node>']],
};

test.each(exercises)('chapter %s shows what its commands print', async (chapter) => {
  const path = join(repository, `docs/learn/${chapter}.md`);
  const page = readFileSync(path, 'utf8');
  const tryIt = tryItSection(page);
  expect(tryIt).toContain(`(http://127.0.0.1:8470/#chapter=${chapter.replace(/^\d+-/, '')})`);

  // The examples in the text share one cluster, and "Try it" begins on a new one.
  const [text, rest] = page.split(tryIt);
  const printed = (await withOutput(text)) + (await withOutput(tryIt)) + rest;
  if (process.env.WHERRY_TEST_REWRITE_BOOK === 'true') {
    writeFileSync(path, printed);
  } else {
    expect(comparable(printed, chanceIn[chapter])).toEqual(comparable(page, chanceIn[chapter]));
  }
});
