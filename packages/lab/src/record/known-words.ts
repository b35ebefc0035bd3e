// Free text, such as an error or the output of a container, can quote any Secret. A record keeps none of it, apart from these phrases.

const NOT_RECORDED = 'not recorded';
const PHRASES_MAX = 6;

const phrases = [
  /^not within [\d.]+ ?\w+/,
  /Error from server \([A-Za-z]+\)|already exists|not found|is forbidden|is invalid|Unauthorized|unknown (?:command|flag)/,
  /timed out|timeout reached|(?:context )?deadline exceeded|exceeded its progress deadline|context canceled|i\/o timeout/,
  /connection refused|connection reset|no route to host|no such host|socket hang up|no space left on device/,
  /\b(?:ECONNREFUSED|ECONNRESET|EHOSTUNREACH|ENETUNREACH|ETIMEDOUT|EPIPE|ENOSPC|ENOENT|EACCES|EIO)\b/,
  /certificate has expired|certificate signed by unknown authority/,
  /no leader|leader changed|too many requests|database space exceeded|has been compacted/,
  /failed calling webhook "[\w.-]+"/,
  /(?:Liveness|Readiness|Startup) probe failed|HTTP probe failed with statuscode: \d{3}|exit(?:ed with)? code \d{1,3}\b/,
  /\b(?:CrashLoopBackOff|ImagePullBackOff|ErrImagePull|(?:CreateContainer(?:Config)?|RunContainer|PostStartHook)Error)\b/,
];
const PHRASE = new RegExp(phrases.map(({ source }) => source).join('|'), 'g');

/** What a record has in the place of a text that could hold anything. */
export function knownWordsOf(text: string): string {
  const found = [...new Set(text.match(PHRASE))].slice(0, PHRASES_MAX);
  return found.length === 0 ? `[${NOT_RECORDED}]` : [...found, `[the rest is ${NOT_RECORDED}]`].join(': ');
}
