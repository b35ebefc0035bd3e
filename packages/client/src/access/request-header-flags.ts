// Upstream: k8s.io/apiserver/pkg/server/options/authentication.go, Validate of RequestHeaderAuthenticationOptions.

const listFlags = [
  'requestheader-username-headers',
  'requestheader-group-headers',
  'requestheader-extra-headers-prefix',
  'requestheader-allowed-names',
  'requestheader-uid-headers',
] as const;

type ListFlags = Readonly<Record<(typeof listFlags)[number], readonly string[] | undefined>>;

/** @throws Error with upstream's message */
export function checkRequestHeaderFlags(flags: ListFlags): void {
  const blank = listFlags.find((name) => flags[name]?.some((value) => value.trim() === ''));
  if (blank !== undefined) {
    throw new Error(`empty value in "${blank}"`);
  }
  const uidHeaders = flags['requestheader-uid-headers'] ?? [];
  if (uidHeaders.length > 0 && !uidHeaders.some((header) => header.toLowerCase() === 'x-remote-uid')) {
    throw new Error(
      '--requestheader-uid-headers is set without specifying the standard X-Remote-Uid header - API aggregation will not work',
    );
  }
}
