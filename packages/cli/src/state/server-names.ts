import { isIP } from 'node:net';
import { dns1123SubdomainProblems } from '@wherry/api';
import { Failure } from '@wherry/kubectl/failure';

const NAMES_MAX = 100;

/**
 * The names of `--tls-san`, of this `up` and of earlier ones.
 * @throws Failure for one that a certificate cannot hold
 */
export function addServerNames(recorded: readonly string[] = [], given: readonly string[] = []): readonly string[] {
  const added = given.map((name) => name.toLowerCase());
  const invalid = added.find((name) => !isAddress(name) && !isHostName(name.replace(/^\*\./, '')));
  if (invalid !== undefined) {
    throw new Failure(
      `Cannot use --tls-san ${JSON.stringify(invalid)}: give an IP address or a DNS name, without a scheme or a port`,
    );
  }
  const names = [...new Set([...recorded, ...added])];
  if (names.length > NAMES_MAX) {
    throw new Failure(`Cannot use ${names.length} names of --tls-san: at most ${NAMES_MAX}`);
  }
  return names;
}

const isAddress = (name: string): boolean => isIP(name) !== 0 && !name.includes('%');

/** Digits and dots alone are a mistyped address. */
const isHostName = (name: string): boolean => dns1123SubdomainProblems(name).length === 0 && !/^[\d.]+$/.test(name);
