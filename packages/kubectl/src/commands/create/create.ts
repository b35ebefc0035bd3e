// Upstream: k8s.io/kubectl/pkg/cmd/create/create.go.

import type { ApiObject } from '@wherry/api';
import type { Context } from '../../command-line/context.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { CommandError } from '../../errors/command-error.ts';
import { type Manifest, mapManifest, readManifests, withoutVersion } from '../../objects/manifest-mapping.ts';
import { report } from '../../objects/report.ts';
import { writeOptions } from '../../objects/write.ts';
import { withSession } from '../../session/session.ts';
import { withLastApplied } from '../apply/last-applied.ts';
import type { CreateFlags } from './command.ts';

export async function createFromFiles(context: Context, flags: CreateFlags): Promise<void> {
  if (flags.filename === undefined) throw new CommandError('must specify one of -f and -k');
  const manifests = await readManifests(flags.filename, flags.recursive);
  if (manifests.length === 0) throw new CommandError('no objects passed to create');
  await createAll(context, flags, manifests);
}

/** Creates one object that was generated from flags. */
export function createOne(context: Context, flags: CreateFlags, object: ApiObject): Promise<void> {
  return createAll(context, flags, [{ object, source: '' }]);
}

async function createAll(context: Context, flags: CreateFlags, manifests: readonly Manifest[]): Promise<void> {
  await withSession(context, flags, async (session) => {
    const errors = new ErrorReporter(context);
    for (const { object: manifest, source } of manifests) {
      const mapped = await errors.attempt(() => mapManifest(session, manifest, source));
      if (mapped === undefined) continue;
      const { resource, namespace } = mapped;
      const object = withoutVersion(flags.saveConfig === true ? withLastApplied(mapped.object) : mapped.object);
      // A client dry run prints the manifest's own metadata, without the default namespace.
      const shown =
        namespace !== undefined && !session.namespaceGiven ? { ...object, metadata: manifest.metadata } : object;
      const options = writeOptions(flags, namespace, 'wherry-create');
      const created = await errors.attempt(
        async () =>
          flags.dryRun === 'client' ? (shown as ApiObject) : session.client.create(resource, object, options),
        source === '' ? undefined : `when creating "${source}"`,
      );
      if (created === undefined) continue;
      await report(context, flags, resource, created, 'created');
    }
  });
}
