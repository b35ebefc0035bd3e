import { hermeticEnvironment } from './environment.ts';

/** Gives the workers of `npm run unit` the environment that they have in `npm test`. */
export default function setUp(): () => void {
  const environment = hermeticEnvironment(process.env);
  for (const name of Object.keys(process.env)) delete process.env[name];
  Object.assign(process.env, environment.variables);
  return () => environment[Symbol.dispose]();
}
