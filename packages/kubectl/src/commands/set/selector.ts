// Upstream: k8s.io/kubectl/pkg/cmd/set/set_selector.go.
import type { Service } from '@wherry/api';
import { withoutUndefined } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { CommandError } from '../../errors/command-error.ts';
import { distinctKind } from '../../objects/kinds.ts';
import { typed } from '../../objects/patches.ts';
import { fetchTarget, forEachTarget } from '../../objects/targets.ts';
import { patchAndReport, recorded } from '../../objects/write.ts';
import type { SetSelectorFlags } from './command.ts';

export function setSelector(context: Context, args: readonly string[], flags: SetSelectorFlags): Promise<void> {
  const expression = args.at(-1);
  if (expression === undefined) {
    throw new CommandError('one selector is required');
  }
  const pairs = expression.split(',').map((term) => {
    const [, key, value] = /^\s*([^\s=!]+)\s*==?\s*([^\s=]*)\s*$/.exec(term) ?? [];
    if (key === undefined) {
      throw new CommandError(`the selector of a Service takes only key=value, not "${term}"`);
    }
    return [key, value ?? ''] as const;
  });
  const selector = Object.fromEntries(pairs);
  return forEachTarget(context, args.slice(0, -1), flags, async (session, target) => {
    const object = typed(await fetchTarget<Service>(session, target));
    if (distinctKind(target.resource) !== 'Service') {
      throw new CommandError('setting a selector is only supported for Services');
    }
    const { resourceVersion } = flags;
    // A server drops a map with a directive if the object has none to replace.
    const replacement = object.spec?.selector === undefined ? selector : { ...selector, $patch: 'replace' };
    const body = recorded({ metadata: withoutUndefined({ resourceVersion }), spec: { selector: replacement } }, flags);
    await patchAndReport(session, target, flags, {
      object,
      patch: { type: 'strategic', body },
      manager: 'wherry-set',
      done: 'selector updated',
    });
  });
}
