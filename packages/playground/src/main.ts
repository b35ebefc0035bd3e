// The entry of the CLI's bundle `simulation`. Only `wherry playground` and `wherry course` load the playground's part of it.
export * from '@wherry/simulation/cli';

export const loadPlayground = () => import('./index.ts');
