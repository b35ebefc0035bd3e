import { ownValue } from '@wherry/formats';
import { CommandError, type Files } from '@wherry/kubectl/portable';

/**
 * All that a command can read where there is no disk, no network and no other program.
 * @param files by name. One with a `/` in its name is in a folder.
 */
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
  const below = (path: string, recursive: boolean): readonly string[] => {
    const folder = `${path}/`.replace(/\/+$/, '/').replace(/^\.\//, '');
    return names.filter((name) => name.startsWith(folder) && (recursive || !name.includes('/', folder.length)));
  };
  const isFolder = (path: string): boolean => below(path, true).length > 0;
  const readFolder = (path: string, recursive: boolean): readonly (readonly [string, Buffer])[] => {
    const manifests = below(path, recursive).filter((name) => /\.(ya?ml|json)$/.test(name));
    if (manifests.length === 0) {
      refuse(`error reading [${path}]: recognized file extensions are [.json .yaml .yml]`);
    }
    return manifests.map((name) => [name, readFile(name)]);
  };
  return {
    readFile,
    readStdin,
    filesIn: (path) =>
      isFolder(path) ? below(path, false).map((each) => ({ name: each.replace(/.*\//, ''), path: each })) : undefined,
    async readSource(source, recursive) {
      if (typeof source !== 'string') {
        return refuse(`-k needs kustomize, which is not here; ${listed}`);
      }
      if (/^https?:\/\//.test(source)) {
        return refuse(`unable to read URL "${source}": there is no network; ${listed}`);
      }
      if (isFolder(source)) {
        return readFolder(source, recursive);
      }
      return [source === '-' ? ['STDIN', await readStdin()] : [source, readFile(source)]];
    },
    readLine: async () => refuse('no answer can be typed here: leave out --interactive'),
    goTemplate: () => refuse('Go templates need kubectl, which is not here: use -o jsonpath'),
    externalDiff: async (program) => refuse(`failed to run "${program}": there are no programs here`),
  };
}
