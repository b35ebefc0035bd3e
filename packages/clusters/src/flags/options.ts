// Options that `wherry up` and the lab share.
import { collect } from '@wherry/kubectl';
import { InvalidArgumentError, Option } from 'commander';

/** Joins the values of a repeatable flag with commas. */
export function joinRepeats(value: string, earlier: string | undefined): string {
  return earlier === undefined ? value : `${earlier},${value}`;
}

/** `--official` and `--official-dir`, for `up` and `lab run`. */
export const officialOptions = (): readonly [Option, Option] => [
  new Option(
    '--official <components>',
    "run upstream's programs in the place of Wherry's: some of scheduler,controller-manager,apiserver,etcd, or all of these, or none; also kubelet, on containerd",
  ).argParser(joinRepeats),
  new Option(
    '--official-dir <folder>',
    'look for those programs here first, then on PATH, then fetch them with micromamba',
  ).env('WHERRY_OFFICIAL_DIR'),
];

/**
 * `--failures` and `--mitigation`, for `up` and `lab run`.
 * @param fallback the mode without the option, for the help
 */
export const failureModeOptions = (fallback: string): readonly [Option, Option] => [
  new Option(
    '--failures <mode>',
    `upstream fails as Kubernetes does; mitigated has all of "wherry lab mitigations" (default: ${fallback})`,
  ).choices(['upstream', 'mitigated']),
  new Option('--mitigation <names>', 'switch on some mitigations, as in a,b; "name-" switches one off').argParser(
    collect,
  ),
];

/** @throws InvalidArgumentError, which commander shows as a usage error */
export function parseCount(text: string): number {
  if (!/^\d{1,5}$/.test(text)) {
    throw new InvalidArgumentError('It must be a whole number.');
  }
  return Number(text);
}

export function parsePort(text: string): number {
  const port = parseCount(text);
  if (port < 1 || port > 65535) {
    throw new InvalidArgumentError('It must be from 1 to 65535.');
  }
  return port;
}
