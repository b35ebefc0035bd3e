const architectures: Readonly<Record<string, string>> = { x64: 'amd64' };

/** As Go names it, for example `linux/amd64`. */
export const platformName = (): string => `${process.platform}/${architectures[process.arch] ?? process.arch}`;
