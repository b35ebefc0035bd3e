import { expect, test } from 'vitest';
import { whatALoadLacks } from './foresee.ts';

test.each([
  [{ image: 'shop.example/operator:1', command: ['/manager'] }, 'the image "shop.example/operator:1"'],
  [{ image: 'shop.example/db:1', command: ['sh', '-c', '/scripts/start.sh'] }, 'the image "shop.example/db:1"'],
  [{ image: 'nginx' }, undefined],
  [{ image: 'No Image' }, undefined],
])('a load of %j lacks %s', (container, lack) => {
  expect(whatALoadLacks(container)).toBe(lack);
});
