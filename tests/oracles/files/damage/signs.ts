// What a log says about damaged files.
import type { File } from './file.ts';

/** The words that people search for. Wherry must log those that upstream logs. */
const signs = [
  'no such file or directory',
  'is a directory',
  'failed to find any PEM data in certificate input',
  'failed to find any PEM data in key input',
  'private key does not match public key',
  'failed to parse private key',
  'point not on curve',
  'missing content for',
  'data does not contain any valid RSA or ECDSA certificates',
  'data does not contain any valid RSA or ECDSA public keys',
  'data does not contain a valid RSA or ECDSA private key',
  'unable to load root certificates',
  'unable to parse bytes as PEM block',
  'unable to read certificate-authority',
  'unable to read client-cert',
  'unable to read client-key',
  'certificate signed by unknown authority',
  'read empty token from file',
  'failed to read token file',
  'Unable to rotate token',
  'Loading client cert failed',
  'key failed with',
  'no configuration has been provided',
  'error loading config file',
  'error processing encryption config file',
  'failed to read authentication config file',
  'failed to load authentication config',
  'reloading authorization config',
  'could not convert data from',
  'unable to read existing bootstrap client config',
  'unable to load bootstrap kubeconfig',
  "content of the proxy server's configuration file was updated",
];

const LINE_LENGTH_MAX = 600;

export function signsOf(complaints: readonly string[]): readonly string[] {
  return signs.filter((sign) => complaints.some((line) => line.includes(sign)));
}

export function namedFiles(complaints: readonly string[], files: readonly File[]): readonly string[] {
  return files.map(({ name }) => name).filter((name) => complaints.some((line) => line.includes(name)));
}

/**
 * The warnings and errors that add a sign or a file's name to those before them, and the last one before an exit.
 * @param log in the form of klog or of etcd
 */
export function complaintsOf(log: string, files: readonly File[], hasExited: boolean): readonly string[] {
  const lines = log
    .split(/^(?=[IWEF]\d{4} |\{"level"|panic: |Error: )/m)
    .filter((entry) => !/^(I\d{4} |Flag --|\{"level":"(info|debug)")/.test(entry))
    .map(withoutHeader);
  const kept: string[] = [];
  const factsOf = (some: readonly string[]) => signsOf(some).length + namedFiles(some, files).length;
  for (const [index, line] of lines.entries()) {
    const isLast = hasExited && index === lines.length - 1;
    if (isLast || factsOf([...kept, line]) > factsOf(kept)) {
      kept.push(line);
    }
  }
  return kept;
}

function withoutHeader(entry: string): string {
  return entry
    .replace(/^[WEF]\d{4} [^\]]*\] |^\{"level":.*?"caller":"[^"]*",/, '')
    .replace(/(\ngoroutine |,"stacktrace"|\nUsage:| in scheme )[\s\S]*/, '')
    .replace(/[\\"]+/g, "'")
    .replace(/\s+/g, ' ')
    .trim()
    .slice(0, LINE_LENGTH_MAX);
}
