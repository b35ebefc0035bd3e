/** Whether a file is an experiment, and so no manifest. */
export const isExperiment = (text: string): boolean => /^steps:/m.test(text) && !/^kind:/m.test(text);

/** Whether a line of the terminal has a file's whole name, or that of a folder which holds it. */
export function namesFile(line: string, name: string): boolean {
  const parts = name.split('/');
  const paths = parts.map((_, index) => parts.slice(0, index + 1).join('/'));
  const unescaped = line.replaceAll('\\ ', ' ');
  return paths.some((path) => {
    const literal = path.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
    return new RegExp(`(^|[^\\w./-]|\\s-f|(?<![\\w.-])\\.?/)${literal}/?($|[^\\w./-])`).test(unescaped);
  });
}
