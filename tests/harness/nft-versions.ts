// A PATH on which nft and iptables behave as on other machines. The wrappers reject what those versions reject, with
// the same messages, and pass the rest to this machine's programs.
import {
  existsSync,
  mkdirSync,
  readdirSync,
  realpathSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { delimiter, join } from 'node:path';

const ANY_FIREWALL = /^(nft$|ip6?tables)/;

/** Refuses commands that match `pattern`, whether they come as arguments, in a file or in the interactive mode. */
const refusing = (pattern: string, error: string): string => `
refuses() { printf '%s\\n' "$1" | grep -Eq '${pattern}' && echo 'Error: ${error}' >&2; }
case " $* " in
  *" -i "*) while IFS= read -r line; do refuses "$line" || printf '%s\\n' "$line"; done | "$nft" "$@" ;;
  *" -f - "*) input=$(cat); ! refuses "$input" && printf '%s\\n' "$input" | "$nft" "$@" ;;
  *) ! refuses "$*" && exec "$nft" "$@" ;;
esac`;

const NO_NUMGEN = refusing('\\b(numgen|fib)\\b', 'Could not process rule: No such file or directory');
const NO_RECENT = `[ "$1" != --version ] || exec xtables-nft-multi iptables-restore --version
input=$(cat)
case $input in *'-m recent'*) echo 'Extension recent revision 0 not supported, missing kernel module?' >&2; exit 4 ;; esac
printf '%s\\n' "$input" | xtables-nft-multi iptables-restore "$@"`;
const NOT_PERMITTED = `echo 'Operation not permitted' >&2; exit 1`;

/** `wherry up` would install what seems to be missing. */
const OFFLINE = { 'apt-get': `echo 'E: this machine is offline' >&2; exit 100` };

interface Machine {
  /** The body of the wrapper of nft. */
  readonly nft?: string;
  /** Programs that are not installed. */
  readonly without?: RegExp;
  /** Further wrappers, by name. */
  readonly others?: Readonly<Record<string, string>>;
}

const MACHINES = {
  /** Ubuntu 22.04. */
  '1.0.2': { nft: refusing('\\. numgen', 'can not use variable sized data types (integer) in concat expressions') },
  /** Ubuntu 24.04. */
  '1.0.9': {
    nft: `case " $* " in *" -f - "* | *" -f /dev/stdin "*)
  if [ -S /dev/stdin ]; then echo 'internal:0:0-0: Error: Not a regular file: "/dev/stdin"' >&2; exit 1; fi
esac
exec "$nft" "$@"`,
  },
  /** Its syntax errors have two lines. */
  '1.1.7': {
    nft: `[ "$1" = -i ] || exec "$nft" "$@"
"$nft" "$@" 2>&1 >/dev/null | sed -u 's/^\\(Error: syntax error, .*\\), expecting /\\1\\nexpected any of: /' >&2`,
  },
  /** The kernel of Docker Desktop. */
  'no-numgen': { nft: NO_NUMGEN },
  'no-numgen-no-iptables': { nft: NO_NUMGEN, without: /^ip6?tables/ },
  /** WSL's kernel lacks xt_recent. Here nftables mode is refused too. */
  'no-recent': {
    nft: NO_NUMGEN,
    without: /^ip6?tables-(nft|legacy)/,
    others: { 'iptables-restore': NO_RECENT },
  },
  'no-ipvs': { others: { ipvsadm: `echo "Can't initialize ipvs: Protocol not available" >&2; exit 2` } },
  'no-nft': { without: /^nft$/ },
  'iptables-legacy-only': { without: /^(nft$|ip6?tables(?!-legacy))/ },
  'no-firewall': { without: ANY_FIREWALL },
  /** Both are installed, and neither works. */
  refusing: {
    nft: NOT_PERMITTED,
    without: ANY_FIREWALL,
    others: { 'iptables-save': NOT_PERMITTED, 'iptables-restore': NOT_PERMITTED },
  },
  /** This machine as it is. */
  unchanged: {},
} as const satisfies Record<string, Machine>;

export type MachineName = keyof typeof MACHINES;

/**
 * @param folder for the wrappers, the caller's to remove. The PATH is the same for every machine, so a second call with the
 * same folder changes what running processes find.
 */
export function pathWith(name: MachineName, folder: string, path = process.env['PATH'] ?? ''): string {
  const { nft, without, others }: Machine = MACHINES[name];
  const places = path.split(delimiter).filter((place) => existsSync(place));
  const hidden = places.filter((place) => readdirSync(place).some((program) => ANY_FIREWALL.test(program)));
  const programs = new Map(
    hidden.toReversed().flatMap((place) => readdirSync(place).map((program) => [program, join(place, program)])),
  );
  const real = programs.get('nft');
  if (real === undefined) {
    throw new Error('These tests need nft on the PATH');
  }
  const wrappers = { ...OFFLINE, ...others, ...(nft !== undefined && { nft: `nft='${realpathSync(real)}'\n${nft}` }) };
  mkdirSync(folder, { recursive: true });
  const links = [...programs].filter(([program]) => !(program in wrappers) && !without?.test(program));
  const present = new Set(readdirSync(folder));
  // By renaming, so that a running process never finds a program missing that both machines have.
  const put = (program: string, make: (file: string) => void): void => {
    make(join(folder, '.new'));
    renameSync(join(folder, '.new'), join(folder, program));
  };
  rmSync(join(folder, '.new'), { force: true });
  for (const [program, body] of Object.entries(wrappers)) {
    put(program, (file) => writeFileSync(file, `#!/bin/sh\n${body}\n`, { mode: 0o755 }));
  }
  for (const [program, target] of links) {
    if (!present.has(program) || ANY_FIREWALL.test(program)) {
      put(program, (file) => symlinkSync(target, file));
    }
  }
  for (const program of present) {
    if (without?.test(program) && !(program in wrappers)) {
      rmSync(join(folder, program));
    }
  }
  return [folder, ...places.filter((place) => !hidden.includes(place))].join(delimiter);
}
