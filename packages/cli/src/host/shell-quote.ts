/** Quotes for a POSIX shell, where only the quote itself is special inside single quotes. */
export function quoted(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`;
}
