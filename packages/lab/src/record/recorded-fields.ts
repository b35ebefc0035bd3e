// Which fields of a daemon's log line a run records.
import { isObject } from '@wherry/formats';
import { knownWordsOf } from './known-words.ts';

/** Any other daemon may handle the values of Secrets or the output of containers, and quote them in an error. */
const QUOTES_NO_SECRET = /^(store|etcd|balancer|scheduler|controller-manager|proxy|dns)\b/;
/** The error with which a daemon ends is about its own flags, files or code. */
const LAST_WORDS = /^(command failed|uncaught )/;
/** From this verbosity on, upstream's programs log requests and their bodies. */
const VERBOSITY_OF_REQUESTS = 6;

const structuredFields = new Set(['plan', 'wait', 'event']);
/** These fields hold a name, an address or a word that the daemon itself has chosen. */
const namingFields = new Set(
  `time ts level msg caller component logger controller key kind resource resourceVersion revision namespace name node
  pod pods podUid podUID container containerName containerId image volumeName probeType verdict reason signal lease lock
  holder identity user agent method verb path webhook effect endpoint backend address addresses socket work`.split(
    /\s+/,
  ),
);

type Fields = Readonly<Record<string, unknown>>;

/** @returns undefined if nothing of the line is recorded */
export function recordedFields(daemon: string, line: Fields): Fields | undefined {
  if (Number(line['v']) >= VERBOSITY_OF_REQUESTS) {
    return undefined;
  }
  if (QUOTES_NO_SECRET.test(daemon) || LAST_WORDS.test(String(line['msg']))) {
    return line;
  }
  return Object.fromEntries(Object.entries(line).map(([name, value]) => [name, recordedValue(name, value)]));
}

function recordedValue(name: string, value: unknown): unknown {
  if (typeof value === 'number' || typeof value === 'boolean' || structuredFields.has(name)) {
    return value;
  }
  if (name === 'path' && typeof value === 'string') {
    return value.split('?')[0];
  }
  if (namingFields.has(name)) {
    // Upstream's programs name an object by these two fields, but can also log all of it.
    return isObject(value) ? { namespace: value['namespace'], name: value['name'] } : value;
  }
  if (name === 'err' && isObject(value)) {
    return { message: knownWordsOf(String(value['message'])) };
  }
  return knownWordsOf(typeof value === 'string' ? value : JSON.stringify(value));
}
