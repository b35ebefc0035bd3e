// For `node --import`: changes a file as it loads, as the JSON in WHERRY_MUTATION says. The checkout stays as it is.
import { registerHooks } from 'node:module';
import { type Mutation, mutate } from './mutations.ts';

const given = process.env['WHERRY_MUTATION'];

if (given !== undefined) {
  const mutation = JSON.parse(given) as Mutation;
  registerHooks({
    load(url, context, next) {
      const loaded = next(url, context);
      return url.endsWith(`/packages/${mutation.file}`)
        ? { ...loaded, source: mutate(String(loaded.source), mutation) }
        : loaded;
    },
  });
}
