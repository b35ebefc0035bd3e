import { ownValue } from '@wherry/formats';
import { CommandError, type Files } from '@wherry/kubectl/portable';

/** All that a command can read where there is no disk, no network and no other program. */
export function textFiles(files: Readonly<Record<string, string>>, stdin?: string): Files {
  const refuse = (problem: string): never => {
    throw new CommandError(problem);
  };
  const names = Object.keys(files).sort();
  const listed = names.length === 0 ? 'there are no files here' : `the files here are: ${names.join(', ')}`;
  const readFile = (path: string): Buffer =>
    Buffer.from(ownValue(files, path.replace(/^\.\//, '')) ?? refuse(`the path "${path}" does not exist; ${listed}`));
  const readStdin = async (): Promise<Buffer> =>
    Buffer.from(stdin ?? refuse(`nothing is piped into this command; ${listed}`));
  return {
    readFile,
    readStdin,
    filesIn: () => undefined,
    async readSource(source) {
      if (typeof source !== 'string') return refuse(`-k needs kustomize, which is not here; ${listed}`);
      if (/^https?:\/\//.test(source)) return refuse(`unable to read URL "${source}": there is no network; ${listed}`);
      return [source === '-' ? ['STDIN', await readStdin()] : [source, readFile(source)]];
    },
    readLine: async () => refuse('no answer can be typed here: leave out --interactive'),
    goTemplate: () => refuse('Go templates need kubectl, which is not here: use -o jsonpath'),
    externalDiff: async (program) => refuse(`failed to run "${program}": there are no programs here`),
  };
}
