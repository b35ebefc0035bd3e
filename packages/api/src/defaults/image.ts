// The default imagePullPolicy of an image reference.

const HOST =
  '(?:[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?(?:\\.[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?)*|\\[[a-fA-F0-9:]+\\])(?::\\d+)?';
/** Maximum length of an image name. */
const NAME_LENGTH_MAX = 255;
const PART = '[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*';
const DIGEST = '[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,}';
const reference = new RegExp(`^(?:${HOST}/)?${PART}(?:/${PART})*(?::(\\w[\\w.-]{0,127}))?(?:@(${DIGEST}))?$`);

/**
 * `Always` for the tag `latest`, also when implied by a reference without tag and digest. An invalid reference gets
 * `IfNotPresent`.
 */
export function defaultPullPolicy(image: string | undefined): 'Always' | 'IfNotPresent' {
  const found = (image ?? '').length > NAME_LENGTH_MAX ? null : reference.exec(image ?? '');
  if (found === null) {
    return 'IfNotPresent';
  }
  const [, tag, pinnedDigest] = found;
  return tag === 'latest' || (tag === undefined && pinnedDigest === undefined) ? 'Always' : 'IfNotPresent';
}
