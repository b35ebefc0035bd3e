// The arguments of a command line, with quotes as a shell has them. Nothing is expanded.

const WORD = /(?:"[^"]*"|'[^']*'|[^\s"'])+/g;

const unquoted = (word: string): string =>
  word.replace(/"([^"]*)"|'([^']*)'/g, (_, double, single) => double ?? single);

const quoted = (text: string): string => (/[\s"'|;&<>()]/.test(text) ? `'${text.replaceAll("'", `'"'"'`)}'` : text);

export function splitArguments(line: string): readonly string[] {
  return (line.match(WORD) ?? []).map(unquoted);
}

export const joinArguments = (words: readonly string[]): string => words.map(quoted).join(' ');

/** Replaces arguments. Those that `map` leaves as they are keep their spelling. */
export function mapArguments(line: string, map: (argument: string, index: number) => string): string {
  let index = -1;
  return line.replace(WORD, (word) => {
    index++;
    const argument = unquoted(word);
    const mapped = map(argument, index);
    return mapped === argument ? word : quoted(mapped);
  });
}
