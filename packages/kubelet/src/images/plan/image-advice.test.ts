import { expect, it } from 'vitest';
import { imageAdvice } from './image-advice.ts';
import { parseImageReference } from './image-reference.ts';

const load = (name) =>
  `The node does not share the images of your Docker engine. If "${name}" is among them, run "wherry image load ${name}"`;
const change = (why = '') => `set imagePullPolicy to IfNotPresent: Always${why} needs a registry that has the image`;
const byTag = ', the default for the tag "latest",';

it.each([
  ['app:1', 'IfNotPresent', 'absent', true, load('app:1')],
  ['app:1', 'Never', 'absent', true, load('app:1')],
  ['app', 'Always', 'absent', true, `${load('app:latest')}, and ${change(byTag)}`],
  ['app:1', 'Always', 'usable', true, `The node has image "app:1". To use it, ${change()}`],
  ['app', 'Always', 'usable', false, `The node has image "app:latest". To use it, ${change(byTag)}`],
  // The node runs on the user's engine, which therefore lacks the image too.
  ['app:1', 'IfNotPresent', 'absent', false, undefined],
  ['app', 'Always', 'absent', false, undefined],
  ['app:1', 'IfNotPresent', 'forbidden', true, undefined],
  ['app', 'Always', 'forbidden', true, undefined],
  ['app:1', 'IfNotPresent', 'usable', true, undefined],
  [`app@sha256:${'0'.repeat(64)}`, 'IfNotPresent', 'absent', true, undefined],
])('%s with policy %s, %s on the node, loading %s', (name, policy, onNode, canLoad, advice) => {
  const reference = parseImageReference(name);
  expect(imageAdvice({ reference, policy, policyField: 'imagePullPolicy', onNode, canLoad })).toBe(advice);
});
