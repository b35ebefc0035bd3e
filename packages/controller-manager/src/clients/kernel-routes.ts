import type { IpFamily } from '@wherry/formats';
import { type HostRoute, parseRoutes, ROUTE_PROTOCOL } from '../routes/host-routes.ts';
import type { RunHostCommand } from '../runtime/host-commands.ts';

/** The routes in this host's kernel that carry ROUTE_PROTOCOL. */
export async function presentRoutes(
  run: RunHostCommand,
  families: ReadonlySet<IpFamily>,
): Promise<readonly HostRoute[]> {
  const routes: HostRoute[] = [];
  for (const family of families) {
    const flag = family === 'IPv4' ? '-4' : '-6';
    routes.push(...parseRoutes(await run('ip', ['-json', flag, 'route', 'show', 'proto', `${ROUTE_PROTOCOL}`])));
  }
  return routes;
}

/**
 * @param commands from `routeCommands`
 * @returns false if there are none
 */
export async function changeRoutes(run: RunHostCommand, commands: string): Promise<boolean> {
  if (commands === '') {
    return false;
  }
  await run('ip', ['-force', '-batch', '-'], `${commands}\n`);
  return true;
}
