// The part of nginx's configuration that serves files and fixed answers.
import { baseName, FileProblem, type Files, parentOf, resolvePath } from '../sh/files.ts';
import { NotSimulated, ProgramError } from '../sh/process.ts';

export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block: readonly Directive[];
}

const INCLUDES_MAX = 5;
const DEPTH_MAX = 10;

/** The directives that the simulated server follows, and those that make no difference to a client here. */
const known = new Set(
  `http server listen server_name location root index return default_type try_files add_header
  user worker_processes worker_connections events pid error_log access_log log_format sendfile tcp_nopush tcp_nodelay
  keepalive_timeout gzip charset error_page client_max_body_size daemon`.split(/\s+/),
);

/**
 * @throws ProgramError for what nginx refuses
 * @throws NotSimulated for a directive that only the real one may know
 */
export function readConfiguration(files: Files, path: string, includes = 0): readonly Directive[] {
  if (includes > INCLUDES_MAX) {
    throw new NotSimulated(`more than ${INCLUDES_MAX} levels of includes`);
  }
  const tokens = (textOf(files, path).match(/#.*|[;{}]|"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|[^\s;{}]+/g) ?? [])
    .filter((token) => !token.startsWith('#'))
    .reverse();
  const fail = (problem: string): never => {
    throw new ProgramError(`[emerg] ${problem} in ${path}`);
  };
  const readBlock = (depth: number): readonly Directive[] => {
    if (depth > DEPTH_MAX) {
      throw new NotSimulated(`more than ${DEPTH_MAX} levels of blocks`);
    }
    const directives: Directive[] = [];
    const words: string[] = [];
    for (let token = tokens.pop(); token !== undefined; token = tokens.pop()) {
      if (token === '}') {
        return words.length === 0 && depth > 0 ? directives : fail('unexpected "}"');
      }
      if (token !== ';' && token !== '{') {
        words.push(unquoted(token));
        continue;
      }
      const [name = fail(`unexpected "${token}"`), ...args] = words.splice(0);
      if (name === 'include') {
        directives.push(...included(files, args[0] ?? '', includes));
      } else if (!known.has(name)) {
        throw new NotSimulated(`the directive "${name}" of nginx`);
      } else {
        directives.push({ name, args, block: token === '{' ? readBlock(depth + 1) : [] });
      }
    }
    return words.length === 0 && depth === 0 ? directives : fail('unexpected end of file, expecting ";" or "}"');
  };
  return readBlock(0);
}

function unquoted(token: string): string {
  if (!/^["']/.test(token)) {
    return token;
  }
  const inner = token.slice(1, -1);
  return inner.replaceAll('\\n', '\n').replace(/\\(["'])/g, '$1');
}

function textOf(files: Files, path: string): string {
  try {
    return files.read(path);
  } catch (error) {
    if (!(error instanceof FileProblem)) {
      throw error;
    }
    throw new ProgramError(`[emerg] open() "${path}" failed (${error.message})`);
  }
}

function included(files: Files, pattern: string, includes: number): readonly Directive[] {
  const path = resolvePath('/etc/nginx', pattern);
  if (!baseName(path).startsWith('*')) {
    return readConfiguration(files, path, includes + 1);
  }
  const folder = parentOf(path);
  const names = files.status(folder)?.kind === 'directory' ? files.list(folder) : [];
  return names
    .filter((name) => name.endsWith(baseName(path).slice(1)))
    .flatMap((name) => readConfiguration(files, resolvePath(folder, name), includes + 1));
}
