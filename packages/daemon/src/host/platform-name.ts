const architectures: Readonly<Record<string, string>> = { x64: 'amd64' };

/** Returns the platform as Go names it, for example `linux/amd64`. */
export const platformName = (): string => `${process.platform}/${architectures[process.arch] ?? process.arch}`;
