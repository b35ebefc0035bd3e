// The small programs of the images that tutorials use.
import { ownValue } from '@wherry/formats';
import { resolvePath } from '../sh/files.ts';
import { countOf, readOptions } from '../sh/options.ts';
import { NotSimulated, type Process, ProgramError } from '../sh/process.ts';
import { formatTime } from '../sh/text.ts';
import { statusLine } from './clients.ts';
import type { ContainerHost, ContainerProgram, PodResponse, ServedRequest } from './host.ts';
import { logAccess } from './nginx.ts';
import { type Server, serve, staticFile, untilSignal } from './serve.ts';

/** Go's runtime handles these signals itself. As a container's first process it cannot die of them, and exits with 2. */
const GO_EXIT_CODES = { TERM: 2, INT: 2 };

function goServer(port: number, answer: Server['answer'], process: Process, host: ContainerHost): Promise<number> {
  const portTaken = (): string => `listen tcp :${port}: bind: address already in use`;
  return serve({ ports: [port], answer, exitCodes: GO_EXIT_CODES, portTaken }, process, host);
}

const goLog = ({ system, stderr }: Process, text: string): void =>
  stderr(`${formatTime('%Y/%m/%d %T', system.clock.now())} ${text}\n`);

/** Go's flags may have one dash. */
const goFlags = (program: string, args: readonly string[], known: string) =>
  readOptions(
    program,
    args.map((arg) => arg.replace(/^-(?=\w\w)/, '--')),
    known,
  );

function filesBelow(root: string, { url }: ServedRequest, { system }: Process): PodResponse {
  const found = staticFile(system.files, root, url.pathname, ['index.html']);
  if (found.status === 200) {
    return found;
  }
  const status = found.status === 403 ? 404 : found.status;
  const body = `<html><body><h1>${statusLine(status)}</h1></body></html>\n`;
  return { status, body, contentType: 'text/html', headers: status === 301 ? { location: `${url.pathname}/` } : {} };
}

export const busyboxHttpd: ContainerProgram = (args, process, host) => {
  const options = readOptions('httpd', args, 'f v p= h=');
  if (!options.has('f')) {
    throw new NotSimulated('httpd as a daemon');
  }
  const root = resolvePath(process.directory, options.value('h') ?? '.');
  if (process.system.files.status(root) === undefined) {
    throw new ProgramError(`can't change directory to '${root}': No such file or directory`);
  }
  const server: Server = {
    ports: [countOf(options.value('p') ?? '80')],
    answer: (request) => filesBelow(root, request, process),
    exitCodes: {},
    portTaken: () => 'httpd: bind: Address already in use',
  };
  return serve(server, process, host);
};

export const APACHE_ROOT = '/usr/local/apache2/htdocs';
export const APACHE_CONFIGURATION = '/usr/local/apache2/conf/httpd.conf';

export const apache: ContainerProgram = (_, process, host) => {
  if (process.system.files.read(APACHE_CONFIGURATION) !== '') {
    throw new NotSimulated("Apache's configuration");
  }
  const server: Server = {
    ports: [80],
    answer(request) {
      const response = filesBelow(APACHE_ROOT, request, process);
      logAccess(request, response, process);
      return response;
    },
    exitCodes: { WINCH: 0, TERM: 0 },
    portTaken: () => '(98)Address already in use: AH00072: make_sock: could not bind to address 0.0.0.0:80',
  };
  return serve(server, process, host);
};

export const helloApp =
  (version: string): ContainerProgram =>
  (_, process, host) => {
    const port = countOf(process.environment.get('PORT') || '8080');
    goLog(process, `Server listening on port ${port}`);
    const answer: Server['answer'] = ({ url }) => {
      goLog(process, `Serving request: ${url.pathname}`);
      return { status: 200, body: `Hello, world!\nVersion: ${version}.0\nHostname: ${host.hostname}\n` };
    };
    return goServer(port, answer, process, host);
  };

export const bootcamp =
  (version: string): ContainerProgram =>
  (args, process, host) => {
    if (args.join() !== 'server.js') {
      throw new NotSimulated('the program "node"');
    }
    const { clock } = process.system;
    const startMs = clock.now();
    const time = (): string => new Date(clock.now()).toISOString();
    let requests = 0;
    const server: Server = {
      ports: [8080],
      onStart: () =>
        process.stdout(`Kubernetes Bootcamp App Started At: ${time()} | Running On:  ${host.hostname}\n\n`),
      answer() {
        requests++;
        const counts = `Total Requests: ${requests} | App Uptime: ${(clock.now() - startMs) / 1000} seconds`;
        process.stdout(`Running On: ${host.hostname} | ${counts} | Log Time: ${time()}\n`);
        return { status: 200, body: `Hello Kubernetes bootcamp! | Running on: ${host.hostname} | v=${version}\n` };
      },
      exitCodes: {},
      portTaken: () => 'Error: listen EADDRINUSE :::8080',
    };
    return serve(server, process, host);
  };

export const httpEcho: ContainerProgram = (args, process, host) => {
  const options = goFlags('http-echo', args, 'text= listen=');
  const text = options.value('text') ?? process.environment.get('ECHO_TEXT') ?? 'hello-world';
  const port = countOf((options.value('listen') ?? ':5678').replace(/^(0\.0\.0\.0)?:/, ''));
  return goServer(port, () => ({ status: 200, body: `${text}\n` }), process, host);
};

export const pause: ContainerProgram = (_, process) => untilSignal({ TERM: 0, INT: 0 }, process);

const HEALTHY_SECONDS = 10;

/** This program's health check fails after ten seconds. */
export const liveness: ContainerProgram = (_, process, host) => {
  const startMs = host.clock.now();
  const answer: Server['answer'] = ({ url }) => {
    const seconds = (host.clock.now() - startMs) / 1000;
    if (url.pathname !== '/healthz') {
      return { status: 404, body: '404 page not found\n' };
    }
    return seconds > HEALTHY_SECONDS ? { status: 500, body: `error: ${seconds}` } : { status: 200, body: 'ok' };
  };
  return goServer(8080, answer, process, host);
};

export const serveHostname: ContainerProgram = (args, process, host) => {
  const port = countOf(goFlags('serve-hostname', args, 'port=').value('port') ?? '9376');
  return goServer(port, () => ({ status: 200, body: host.hostname }), process, host);
};

const netexec: ContainerProgram = (args, process, host) => {
  const port = countOf(goFlags('netexec', args, 'http-port=').value('http-port') ?? '8080');
  goLog(process, `Started HTTP server on port ${port}`);
  const answer: Server['answer'] = ({ url }) => {
    goLog(process, `GET ${url.pathname}`);
    const now = `NOW: ${formatTime('%F %T %z %Z', host.clock.now())}`;
    return { status: 200, body: url.pathname === '/hostname' ? host.hostname : now };
  };
  return goServer(port, answer, process, host);
};

/** The program of Kubernetes' end-to-end tests. */
export const agnhost: ContainerProgram = ([command = 'pause', ...args], process, host) => {
  const program = ownValue({ pause, liveness, netexec, 'serve-hostname': serveHostname }, command);
  if (program === undefined) {
    throw new NotSimulated(`the command "${command}" of agnhost`);
  }
  return program(args, process, host);
};

async function hog(usage: Parameters<ContainerHost['use']>[0], work: Promise<number>, host: ContainerHost) {
  host.use(usage);
  try {
    return await work;
  } finally {
    host.use(undefined);
  }
}

export const stress: ContainerProgram = (args, process, host) => {
  const options = readOptions('stress', args, 'c|cpu= m|vm= vm-bytes= vm-hang= vm-keep t|timeout= v|verbose');
  const cpus = countOf(options.value('c') ?? '0');
  const workers = countOf(options.value('m') ?? '0');
  const [, number = '', unit = ''] = /^(\d+)([bkmg]?)/i.exec(options.value('vm-bytes') ?? '256M') ?? [];
  const memoryBytes = workers * countOf(number) * 1024 ** 'bkmg'.indexOf(unit.toLowerCase());
  const seconds = options.has('t') ? countOf(options.value('t')?.replace(/s$/, '') ?? '') : undefined;
  if (cpus + workers === 0) {
    return 0;
  }
  process.stdout(`stress: info: [1] dispatching hogs: ${cpus} cpu, 0 io, ${workers} vm, 0 hdd\n`);
  const finish = async (): Promise<number> => {
    if (seconds === undefined) {
      return untilSignal({}, process);
    }
    await host.clock.sleep(seconds * 1000, process.signal);
    process.stdout(`stress: info: [1] successful run completed in ${seconds}s\n`);
    return 0;
  };
  const busyWorkers = options.has('vm-hang') ? 0 : workers;
  return hog({ cpuMillis: 1000 * (cpus + busyWorkers), memoryBytes }, finish(), host);
};

/** The program of the image vish/stress. */
export const cpuStress: ContainerProgram = (args, process, host) => {
  const cpus = countOf(goFlags('stress', args, 'cpus=').value('cpus') ?? '0');
  return hog({ cpuMillis: 1000 * cpus, memoryBytes: 0 }, untilSignal(GO_EXIT_CODES, process), host);
};
