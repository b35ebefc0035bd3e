// nginx as a server of files. Its error pages and log lines are those of the real one.
import { FileProblem, type Files, resolvePath } from '../sh/files.ts';
import { readOptions } from '../sh/options.ts';
import { NotSimulated, type Process, ProgramError } from '../sh/process.ts';
import { formatTime } from '../sh/text.ts';
import { statusLine } from './clients.ts';
import type { ContainerProgram, PodResponse, ServedRequest } from './host.ts';
import { type Directive, readConfiguration } from './nginx-config.ts';
import { serve, staticFile } from './serve.ts';

const TEMPORARY = '/var/cache/nginx/client_temp';

export const nginxFiles: Readonly<Record<string, string>> = {
  '/etc/nginx/nginx.conf': `# Shortened by the simulation.
events {}
http {
    include /etc/nginx/mime.types;
    default_type application/octet-stream;
    include /etc/nginx/conf.d/*.conf;
}
`,
  '/etc/nginx/mime.types': '# Left out by the simulation.\n',
  '/etc/nginx/conf.d/default.conf': `# Shortened by the simulation.
server {
    listen 80;
    root /usr/share/nginx/html;
    index index.html index.htm;
}
`,
  '/usr/share/nginx/html/index.html': `<!DOCTYPE html>
<html>
<head><title>Welcome to nginx!</title></head>
<body>
<h1>Welcome to nginx!</h1>
<p>This nginx is simulated.</p>
</body>
</html>
`,
};

const named = (directives: readonly Directive[], name: string) => directives.filter((each) => each.name === name);

export const nginx: ContainerProgram = (args, process, host) => {
  const options = readOptions('nginx', args, 'g= c= v t');
  const { files, clock } = process.system;
  const version = process.environment.get('NGINX_VERSION');
  const product = version === undefined ? 'nginx' : `nginx/${version}`;
  if (options.has('v')) {
    process.stderr(`nginx version: ${product}\n`);
    return 0;
  }
  if (files.status('/etc/nginx/templates') !== undefined) {
    throw new NotSimulated("the image's use of /etc/nginx/templates");
  }
  const path = options.value('c') ?? '/etc/nginx/nginx.conf';
  const main = readConfiguration(files, path);
  if (named(main, 'events').length === 0) {
    throw new ProgramError('[emerg] no "events" section in configuration');
  }
  const misplaced = main.find(({ name }) => name === 'server' || name === 'location');
  if (misplaced !== undefined) {
    throw new ProgramError(`[emerg] "${misplaced.name}" directive is not allowed here in ${path}`);
  }
  const http = named(main, 'http').flatMap(({ block }) => block);
  const servers = named(http, 'server').map(({ block }) => checkedServer(block));
  if (options.has('t')) {
    process.stderr(`nginx: configuration file ${path} test is successful\n`);
    return 0;
  }
  writeOwnFiles(files, named(main, 'pid')[0]?.args[0]);
  const staysInFront = /daemon +off/.test(options.value('g') ?? '') || named(main, 'daemon')[0]?.args[0] === 'off';
  // As a container's first process, nginx leaves a daemon behind and exits, which ends the container.
  if (!staysInFront && process.handlers !== undefined) {
    return 0;
  }
  if (!staysInFront) {
    throw new NotSimulated('nginx as a daemon');
  }
  const log = (level: string, text: string): void =>
    process.stderr(`${formatTime('%Y/%m/%d %T', clock.now())} [${level}] 1#1: ${text}\n`);
  const answer = (request: ServedRequest, port: number): PodResponse => {
    const listening = servers.filter((server) => portsOf(server).includes(port));
    const name = request.headers['host']?.replace(/:\d+$/, '') ?? '';
    const server = listening.find((each) => named(each, 'server_name').some(({ args }) => args.includes(name)));
    const response = respond(request, http, server ?? listening[0] ?? [], {
      files,
      product,
      log,
      hostname: host.hostname,
    });
    logAccess(request, response, process);
    return { ...response, headers: { server: product, ...response.headers } };
  };
  return serve(
    {
      ports: [...new Set(servers.flatMap(portsOf))],
      answer,
      onStart() {
        log('notice', product);
        log('notice', 'start worker processes');
      },
      exitCodes: { QUIT: 0, TERM: 0, INT: 0 },
      portTaken: (port) => `nginx: [emerg] bind() to 0.0.0.0:${port} failed (98: Address already in use)`,
    },
    process,
    host,
  );
};

/** This fails for a user other than root, and on a read-only root, unless volumes are mounted there. */
function writeOwnFiles(files: Files, pidFile: string | undefined): void {
  const attempt = (call: string, act: () => void): string | undefined => {
    try {
      act();
      return undefined;
    } catch (error) {
      if (!(error instanceof FileProblem)) {
        throw error;
      }
      const number = { 'Permission denied': 13, 'Read-only file system': 30 }[error.message] ?? 2;
      return `[emerg] ${call} failed (${number}: ${error.message})`;
    }
  };
  const problem = files.status(TEMPORARY)
    ? undefined
    : attempt(`mkdir() "${TEMPORARY}"`, () => files.makeDirectory(TEMPORARY));
  if (problem !== undefined) {
    throw new ProgramError(problem);
  }
  // In the image, /run and /var/run are one directory, so a volume may be mounted at either.
  const paths = pidFile === undefined ? ['/run/nginx.pid', '/var/run/nginx.pid'] : [resolvePath('/etc/nginx', pidFile)];
  const problems = paths.map((path) => attempt(`open() "${path}"`, () => files.write(path, '1\n', 'replace')));
  if (!problems.includes(undefined)) {
    throw new ProgramError(problems[0] ?? '');
  }
}

/** @throws NotSimulated for the forms of directives that `respond` does not have */
function checkedServer(block: readonly Directive[], isLocation = false): readonly Directive[] {
  for (const { name, args, block: inner } of block) {
    const text = args.join(' ');
    const isKnown = {
      listen: /^((\[::\]|0\.0\.0\.0|\*):)?\d{1,5}( default_server)?$/.test(text),
      location: !isLocation && /^((=|\^~) )?\/\S*$/.test(text),
      return: /^\d{3}$/.test(args[0] ?? '') && !/\$(?!(hostname|remote_addr|request_uri)\b)/.test(text),
      try_files: text === '$uri $uri/ =404',
      error_page: /^(5\d\d )+\S+$/.test(text),
      root: !text.includes('$'),
      add_header: !text.includes('$'),
    }[name];
    if (isKnown === false) {
      throw new NotSimulated(`the directive "${name} ${text}" of nginx`);
    }
    checkedServer(inner, true);
  }
  return block;
}

function portsOf(server: readonly Directive[]): readonly number[] {
  const ports = named(server, 'listen').map(({ args }) => Number(args[0]?.replace(/.*:/, '')));
  return ports.length > 0 ? ports : [80];
}

function locationOf(server: readonly Directive[], pathname: string): readonly Directive[] {
  const locations = named(server, 'location').map(({ args, block }) => ({
    isExact: args[0] === '=',
    path: args.at(-1) ?? '',
    block,
  }));
  const exact = locations.find(({ isExact, path }) => isExact && path === pathname);
  const prefixes = locations.filter(({ isExact, path }) => !isExact && pathname.startsWith(path));
  return (exact ?? prefixes.toSorted((one, other) => other.path.length - one.path.length)[0])?.block ?? [];
}

interface Site {
  readonly files: Files;
  readonly product: string;
  readonly hostname: string;
  log(level: string, text: string): void;
}

function respond(
  request: ServedRequest,
  http: readonly Directive[],
  server: readonly Directive[],
  site: Site,
): PodResponse {
  const { url, method, clientIp } = request;
  const location = locationOf(server, url.pathname);
  const inherited = (name: string) =>
    [location, server, http].map((block) => named(block, name)).find(([first]) => first) ?? [];
  const setting = (name: string) => inherited(name)[0]?.args;
  const headers = Object.fromEntries(
    inherited('add_header').map(({ args: [name = '', value = ''] }) => [name.toLowerCase(), value]),
  );
  const page = (status: number, more = {}): PodResponse => {
    const title = statusLine(status);
    const lines = ['<html>', `<head><title>${title}</title></head>`, '<body>', `<center><h1>${title}</h1></center>`];
    const body = [...lines, `<hr><center>${site.product}</center>`, '</body>', '</html>', ''].join('\r\n');
    return { status, body, contentType: 'text/html', headers: more };
  };
  const [code, template] = named([...server, ...location], 'return')[0]?.args ?? [];
  if (code !== undefined) {
    const values: Record<string, string> = {
      hostname: site.hostname,
      remote_addr: clientIp,
      request_uri: url.pathname + url.search,
    };
    const text = template?.replace(/\$(\w+)/g, (_, name: string) => values[name] ?? '');
    if (/^30/.test(code)) {
      return page(Number(code), { location: text ?? '' });
    }
    if (text === undefined && Number(code) >= 400) {
      return page(Number(code));
    }
    return {
      status: Number(code),
      body: text ?? '',
      contentType: setting('default_type')?.[0] ?? 'text/plain',
      headers,
    };
  }
  const found = staticFile(
    site.files,
    setting('root')?.[0] ?? '/etc/nginx/html',
    url.pathname,
    setting('index') ?? ['index.html'],
  );
  if (found.status === 200) {
    return method === 'GET' || method === 'HEAD' ? { ...found, headers } : page(405);
  }
  if (found.status === 301) {
    return page(301, { location: `http://${request.headers['host']}${url.pathname}/` });
  }
  const problem =
    found.status === 403
      ? `directory index of "${found.path}/" is forbidden`
      : `open() "${found.path}" failed (2: No such file or directory)`;
  site.log('error', `${problem}, client: ${clientIp}, request: "${method} ${url.pathname} HTTP/1.1"`);
  return page(found.status);
}

/** The Common Log Format, with the referrer and the user agent. */
export function logAccess(request: ServedRequest, { status, body }: PodResponse, { system, stdout }: Process): void {
  const { url, method, headers, clientIp } = request;
  const time = formatTime('%d/%b/%Y:%T %z', system.clock.now());
  const line = `"${method} ${url.pathname}${url.search} HTTP/1.1" ${status} ${method === 'HEAD' ? 0 : Buffer.byteLength(body)}`;
  stdout(`${clientIp} - - [${time}] ${line} "-" "${headers['user-agent'] ?? '-'}"\n`);
}
