// The default imagePullPolicy of an image reference.

const host =
  '(?:[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?(?:\\.[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?)*|\\[[a-fA-F0-9:]+\\])(?::\\d+)?';
/** Maximum length of an image name. */
const nameLengthMax = 255;
const part = '[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*';
const digest = '[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,}';
const reference = new RegExp(`^(?:${host}/)?${part}(?:/${part})*(?::(\\w[\\w.-]{0,127}))?(?:@(${digest}))?$`);

/**
 * `Always` for the tag `latest`, also when implied by a reference without tag and digest. An invalid reference gets
 * `IfNotPresent`.
 */
export function defaultPullPolicy(image: string | undefined): 'Always' | 'IfNotPresent' {
  const found = (image ?? '').length > nameLengthMax ? null : reference.exec(image ?? '');
  if (found === null) return 'IfNotPresent';
  const [, tag, pinnedDigest] = found;
  return tag === 'latest' || (tag === undefined && pinnedDigest === undefined) ? 'Always' : 'IfNotPresent';
}
