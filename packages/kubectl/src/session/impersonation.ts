import type { ServerConnection } from '@wherry/client';
import { headerOfText, withoutUndefined } from '@wherry/formats';
import type { ConnectionFlags } from '../command-line/flags.ts';
import { CommandError } from '../errors/command-error.ts';

export type RequestHeaders = NonNullable<ServerConnection['headers']>;

/** The headers of --as, --as-group and --as-uid. */
export function impersonation({ as, asGroup = [], asUid }: ConnectionFlags): RequestHeaders {
  if (as === undefined) {
    if (asGroup.length > 0 || asUid) {
      throw new CommandError('requesting uid or groups without impersonating a user: add --as');
    }
    return {};
  }
  return {
    'impersonate-user': headerOfText(as),
    ...withoutUndefined({ 'impersonate-uid': asUid && headerOfText(asUid) }),
    ...(asGroup.length === 0 ? {} : { 'impersonate-group': asGroup.map(headerOfText) }),
  };
}
