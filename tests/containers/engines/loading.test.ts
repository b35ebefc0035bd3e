import Docker from 'dockerode';
import { expect, it, onTestFinished } from 'vitest';
import { ensureImages, type ImageSource, type LayerEntry } from '../../../packages/images/src/index.ts';

const docker = new Docker();
const reference = 'wherry-test/loaded:1';
const sourceOf = (contentKey: string, entry: LayerEntry): ImageSource => ({
  reference,
  contentKey,
  config: {},
  layers: async () => [[entry]],
});

it('an image that cannot be unpacked fails each time; one that can is loaded once', async () => {
  const broken = sourceOf('broken', { kind: 'link', path: 'link', target: '' });
  for (let round = 0; round < 2; round++) {
    await expect(ensureImages(docker, [broken])).rejects.toThrow(/^Cannot load images .*no such file or directory/);
  }
  const good = sourceOf(crypto.randomUUID(), { kind: 'link', path: 'link', target: 'file' });
  expect(await ensureImages(docker, [good])).toEqual([reference]);
  onTestFinished(() => docker.getImage(reference).remove());
  expect(await ensureImages(docker, [good])).toEqual([]);
});
