import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type DaemonKind, daemonKinds, type ProgramKind } from '../state/daemon-spec.ts';
import { type Bundle, ensureBundle } from './bundles.ts';

/** `console-page` runs in a browser, and has a `main.css` too. The CLI loads `simulation` into its own process. */
export type ProgramName = ProgramKind | 'cli' | 'console-page' | 'simulation';

export const programNames: readonly ProgramName[] = ['cli', 'console-page', 'simulation', ...daemonKinds];

/** Relative to the root of a release. It holds one folder with a `main.mjs` per program. */
export const PROGRAMS_FOLDER = 'lib/programs';

/** Where the npm package has the playground and the manual. They are no part of the release that images hold. */
export const SITE_FOLDER = 'lib/site';

const LAUNCHER = 'packages/cli/src/launch.ts';

/** A checkout has sources and builds bundles on demand; a release has bundles and no sources. */
export function isCheckout(root: string): boolean {
  return existsSync(join(root, LAUNCHER));
}

/** The file that Node runs for this program. In a checkout it is rebuilt if its sources have changed. */
export async function programFile(root: string, name: ProgramName): Promise<string> {
  return isCheckout(root) ? (await programBundle(root, name)).file : join(root, PROGRAMS_FOLDER, name, 'main.mjs');
}

export function programBundle(checkout: string, name: ProgramName): Promise<Bundle> {
  if (name === 'console-page') {
    return ensureBundle(checkout, name, 'packages/console/page/main.tsx');
  }
  if (name === 'simulation') {
    return ensureBundle(checkout, name, 'packages/playground/src/main.ts');
  }
  const folder = name === 'hollow-nodes' ? 'kubelet/src/hollow' : `${name}/src`;
  return ensureBundle(checkout, name, `packages/${folder}/main.ts`);
}

/** The file that Node.js runs as the `wherry` command. */
export function commandLineFile(root: string): string {
  return join(root, isCheckout(root) ? LAUNCHER : `${PROGRAMS_FOLDER}/cli/main.mjs`);
}

/** The kind of daemon that this program path belongs to, in any checkout or release. */
export function daemonKindAt(path: string): DaemonKind | undefined {
  const found = /\/(?:bundles\/([a-z-]+)-[0-9a-f]{16}|lib\/programs\/([a-z-]+))\/main\.mjs$/.exec(path);
  return daemonKinds.find((kind) => kind === (found?.[1] ?? found?.[2]));
}
