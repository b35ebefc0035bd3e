/** Whether a file is an experiment, and so no manifest. */
export const isExperiment = (text: string): boolean => /^steps:/m.test(text) && !/^kind:/m.test(text);

/** The files that a line of the terminal needs: those that it names, and those that an experiment which it runs names. */
export function namedFiles(line: string, texts: ReadonlyMap<string, string>): readonly string[] {
  const named = [...texts.keys()].filter((name) => namesFile(line, name));
  const experiments = /\blab run\b/.test(line) ? named : [];
  return [...named, ...experiments.flatMap((name) => Object.keys(filesOfExperiment(name, texts)))];
}

/** The other files whose paths, from its own folder, are in an experiment. */
export function filesOfExperiment(name: string, texts: ReadonlyMap<string, string>): Readonly<Record<string, string>> {
  const folders = name.split('/').slice(0, -1);
  const fromFolder = (path: string): string => {
    const parts = path.split('/');
    const common = [...folders, undefined].findIndex((folder, index) => folder !== parts[index]);
    return [...folders.slice(common).map(() => '..'), ...parts.slice(common)].join('/');
  };
  const text = texts.get(name) ?? '';
  return Object.fromEntries([...texts].filter(([path]) => path !== name && namesFile(text, fromFolder(path))));
}

/** Whether a line of the terminal has a file's whole name, or that of a folder which holds it. */
export function namesFile(line: string, name: string): boolean {
  if (/(-f|--filename|load:)[ =]+\.\/?(\s|$)/.test(line)) {
    return true;
  }
  const parts = name.split('/');
  const paths = parts.map((_, index) => parts.slice(0, index + 1).join('/'));
  const unescaped = line.replaceAll('\\ ', ' ');
  return paths.some((path) => {
    const literal = path.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
    return new RegExp(`(^|[^\\w./-]|\\s-f|(?<![\\w.-])\\.?/)${literal}/?($|[^\\w./-])`).test(unescaped);
  });
}
