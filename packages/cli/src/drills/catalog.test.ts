import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { allChallenges } from '../challenges/catalog.ts';
import { allDrills, isDrillName } from './catalog.ts';

const context = { root: join(import.meta.dirname, '../../../..') };
const drills = allDrills(context);

test('no drill hides a challenge of the same name', () => {
  expect(allChallenges(context).filter(({ name }) => isDrillName(context, name))).toEqual([]);
});

const causes = /kubelet|scheduler|controller|etcd|containerd|CNI|Corefile|proxy|certificate|quorum|quota|firewall/i;

test.each(drills)('$name keeps its cause to itself, has a chapter, and needs no crictl', (drill) => {
  const { name, title, complaint, chapter, fault, signs, solution, check } = drill;
  expect([name, title, complaint, ...check.map(({ symptom }) => symptom)].join('\n')).not.toMatch(causes);
  expect(existsSync(join(context.root, 'docs/learn', chapter.replace(/#.*/, '')))).toBe(true);
  expect(JSON.stringify([fault, signs, solution, check])).not.toContain('crictl');
});
