import type { ApiAnswer } from './api-client.ts';

/** Messages that v1.35, which Wherry follows, words differently from the older official server: [old text, new text]. */
const newerWords: readonly (readonly [RegExp, string])[] = [
  [/\bmust be no more than (?!52 )(\d+) characters\b/g, 'must be no more than $1 bytes'],
];

/** An answer of the official server in the words of v1.35. Wherry must then have exactly these. */
export function newlyWorded({ status, headers, body }: ApiAnswer): ApiAnswer {
  if (headers['content-type']?.includes('protobuf') === true) return { status, headers, body };
  const renewed = (text: string) => newerWords.reduce((old, [words, newer]) => old.replace(words, newer), text);
  const { warning } = headers;
  return {
    status,
    headers: warning === undefined ? headers : { ...headers, warning: renewed(warning) },
    body: Buffer.from(renewed(body.toString())),
  };
}

const newerDeprecation = /299 - "\S+ \w+ is deprecated in v1\.35\+, unavailable in v1\.38\+"(, )?/;

/** An answer of Wherry's without the warning for an API that only v1.35 deprecates. */
export function withoutNewerDeprecation(answer: ApiAnswer): ApiAnswer {
  const { warning, ...headers } = answer.headers;
  const others = warning?.replace(newerDeprecation, '');
  return { ...answer, headers: others ? { ...headers, warning: others } : headers };
}
