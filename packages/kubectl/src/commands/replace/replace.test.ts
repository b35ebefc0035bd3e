import { expect, it } from 'vitest';
import { replace } from './replace.ts';

it.each(['client', 'server'])('refuses --force with --dry-run=%s, which would really delete', async (dryRun) => {
  const flags = { filename: ['absent.yaml'], force: true, dryRun };
  await expect(replace({}, flags)).rejects.toThrow('--dry-run can not be used when --force is set');
});
