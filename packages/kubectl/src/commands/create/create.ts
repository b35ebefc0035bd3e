// Upstream: k8s.io/kubectl/pkg/cmd/create/create.go.
import type { ApiObject } from '@wherry/api';
import type { Context } from '../../command-line/context.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { CommandError } from '../../errors/command-error.ts';
import { withLastApplied } from '../../objects/last-applied.ts';
import { mapManifests, selectManifests, withGivenNamespace, withoutVersion } from '../../objects/manifest-mapping.ts';
import { report } from '../../objects/report.ts';
import { createGenerated, recorded, sendRaw, writeOptions } from '../../objects/write.ts';
import { withSession } from '../../session/session.ts';
import type { CreateFlags } from './flags.ts';

const FIELD_MANAGER = 'wherry-create';

export async function createFromFiles(context: Context, flags: CreateFlags): Promise<void> {
  const { raw } = flags;
  if (raw !== undefined) {
    if (flags.dryRun !== 'none') {
      throw new CommandError('--raw does not take --dry-run');
    }
    return withSession(context, flags, (session) => sendRaw(session, 'POST', raw, flags));
  }
  const manifests = await selectManifests(context, flags);
  if (manifests.length === 0) {
    throw new CommandError('no objects passed to create');
  }
  await withSession(context, flags, async (session) => {
    using errors = new ErrorReporter(context);
    for (const { resource, namespace, object: manifest, source } of await mapManifests(session, manifests)) {
      const object = withoutVersion(recorded(flags.saveConfig === true ? withLastApplied(manifest) : manifest, flags));
      const options = writeOptions(flags, namespace, FIELD_MANAGER);
      const created =
        flags.dryRun === 'client'
          ? object
          : await errors.attempt(() => session.client.create(resource, object, options), `when creating "${source}"`);
      if (created !== undefined) {
        await report(context, flags, resource, created, 'created');
      }
    }
  });
}

/** Creates one object that was generated from flags. A client dry run needs no cluster. */
export function createOne(context: Context, flags: CreateFlags, generated: ApiObject): Promise<void> {
  return withSession(context, { ...flags, local: flags.dryRun === 'client' }, async (session) => {
    const { namespaced } = await session.discovery.find(generated.kind ?? '');
    const { resource, object } = await createGenerated(
      session,
      flags,
      namespaced ? withGivenNamespace(session, generated) : generated,
      FIELD_MANAGER,
    );
    await report(context, flags, resource, object, 'created');
  });
}
