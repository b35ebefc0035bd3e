/** Plain scalars that YAML 1.1 reads as null, a boolean or a special float. */
const keywords = new Set(
  ['', '~', 'null', 'true', 'false', 'y', 'n', 'yes', 'no', 'on', 'off', '.nan', '.inf', '+.inf', '-.inf'].flatMap(
    (word) => [
      word,
      word.toUpperCase(),
      word.charAt(0).toUpperCase() + word.slice(1),
      word.replace('nan', 'NaN').replace('inf', 'Inf'),
    ],
  ),
);
const integer = /^[-+]?(0b[01_]+|0o?[0-7_]+|[0-9][0-9_]*|0x[0-9a-fA-F_]+)$/;
const float = /^[-+]?(\.[0-9][0-9_]*|[0-9][0-9_]*(\.[0-9_]*)?)([eE][-+]?[0-9]+)?$/;
const base60 = /^[-+]?[0-9][0-9_]*(:[0-5]?[0-9])+(\.[0-9_]*)?$/;
const date = /^\d{4}-\d{1,2}-\d{1,2}$/;
const time = /^\d{4}-\d{1,2}-\d{1,2}([Tt]|[ \t]+)\d{1,2}:\d{1,2}:\d{1,2}(\.\d*)?([ \t]*(Z|[-+]\d{1,2}(:?\d{2})?))?$/;

/** Whether the text is read back as a string when it is written without quotes. */
export function readsAsString(text: string): boolean {
  return !keywords.has(text) && ![integer, float, base60, date, time].some((pattern) => pattern.test(text));
}
