import { parseDuration } from '@wherry/formats';
import { InvalidArgumentError, Option } from 'commander';

/** `--validity` of `wherry pki renew`, in milliseconds. */
export function validityOption(): Option {
  return new Option('--validity <duration>', 'validity period of the new certificates')
    .argParser(parseValidity)
    .default(365 * 86_400_000, '8760h');
}

function parseValidity(text: string): number {
  const ms = parseDuration(text);
  if (ms === undefined || ms < 1000) {
    throw new InvalidArgumentError('It must be a duration such as 8760h.');
  }
  return ms;
}
