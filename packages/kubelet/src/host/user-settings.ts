/** Variables that change what `tar`, `mount`, `umount` or a shell does with the same arguments. */
const programSettings = /^(TAR_OPTIONS|TAPE|POSIXLY_CORRECT|BASH_ENV|ENV|CDPATH|LIBMOUNT_\w+|(DF_|DU_)?BLOCK_?SIZE)$/;

/**
 * Gives the kubelet the settings of a system service, whichever user started it. Otherwise the umask would decide the modes of
 * the files that pods see, and the locale the language of their events.
 */
export function ignoreUserSettings(own: { umask(mask: number): unknown; readonly env: NodeJS.ProcessEnv }): void {
  own.umask(0o022);
  for (const name of Object.keys(own.env)) {
    if (programSettings.test(name)) {
      delete own.env[name];
    }
  }
  own.env['LC_ALL'] = 'C';
}
