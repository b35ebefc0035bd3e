import { hermeticEnvironment } from './environment.ts';

/** Gives the workers of `npm run unit` the environment that they have in `npm test`. */
export default function setUp(): () => void {
  const environment = hermeticEnvironment(process.env);
  // `npm run mutations` plants its mistake through these two.
  const { WHERRY_MUTATION, NODE_OPTIONS } = process.env;
  const mutation = WHERRY_MUTATION === undefined ? {} : { WHERRY_MUTATION, NODE_OPTIONS };
  for (const name of Object.keys(process.env)) {
    delete process.env[name];
  }
  Object.assign(process.env, environment.variables, mutation);
  return () => environment[Symbol.dispose]();
}
