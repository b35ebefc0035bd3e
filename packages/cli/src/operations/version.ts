import { readBody } from '@wherry/client';
import type { Context } from '@wherry/clusters/home';
import { goJson } from '@wherry/formats';
import type { ConnectionFlags } from '@wherry/kubectl';
import { CommandError } from '@wherry/kubectl';
import { toYaml, withSession } from '@wherry/kubectl/lazy';
import { describeCommit, releaseVersion } from '../bundles/release-version.ts';

export interface VersionFlags extends ConnectionFlags {
  readonly client?: boolean;
  readonly output?: string;
}

export async function version(context: Context, flags: VersionFlags): Promise<void> {
  const { output } = flags;
  if (output !== undefined && output !== 'yaml' && output !== 'json') {
    throw new CommandError(`--output must be 'yaml' or 'json'`);
  }
  const release = releaseVersion(context.root);
  const client = {
    gitVersion: `v${release.version}`,
    gitCommit: release.commit ?? '',
    gitTreeState: release.commit === undefined ? '' : release.isDirty ? 'dirty' : 'clean',
    platform: `${context.platform}/${process.arch === 'x64' ? 'amd64' : process.arch}`,
  };
  let server: { readonly gitVersion: string } | undefined;
  try {
    if (flags.client !== true) {
      server = await serverVersion(context, flags);
    }
  } finally {
    // As in kubectl, the client's version is printed also if the server does not answer.
    const all = { clientVersion: client, ...(server === undefined ? {} : { serverVersion: server }) };
    if (output === 'json') {
      context.terminal.out(goJson(all, 2));
    } else if (output === 'yaml') {
      await context.terminal.write(toYaml(all));
    } else {
      context.terminal.out(`Client Version: ${client.gitVersion} (wherry, ${describeCommit(release)})`);
      if (server !== undefined) {
        context.terminal.out(`Server Version: ${server.gitVersion}`);
      }
    }
  }
}

function serverVersion(context: Context, flags: ConnectionFlags): Promise<{ readonly gitVersion: string }> {
  return withSession(context, flags, async ({ client }) => {
    const response = await client.raw({ method: 'GET', path: '/version', headers: { accept: 'application/json' } });
    return JSON.parse((await readBody(response)).toString('utf8')) as { readonly gitVersion: string };
  });
}
