// Which programs an image has. A shell may say "not found" only where that is certain.
import { applets as sampleApplets } from '@wherry/presets';

export type Distribution = 'busybox' | 'alpine' | 'debian' | 'sample' | 'scratch' | 'unknown';

/** The applets of the usual builds of BusyBox. */
const applets = new Set(
  `[ [[ acpid add-shell addgroup adduser adjtimex ar arch arp arping ascii ash awk base32 base64 basename bc beep
  blkdiscard blkid blockdev brctl bunzip2 busybox bzcat bzip2 cal cat chat chattr chgrp chmod chown chpasswd chpst
  chroot chrt chvt cksum clear cmp comm conspy cp cpio crc32 crond crontab cryptpw cttyhack cut date dc dd deallocvt
  delgroup deluser depmod devmem df dhcprelay diff dirname dmesg dnsd dnsdomainname dos2unix dpkg dpkg-deb du
  dumpkmap dumpleases echo ed egrep eject env envdir envuidgid ether-wake expand expr factor fallocate false fatattr
  fbset fdisk fgrep find findfs flock fold free freeramdisk fsck fsfreeze fstrim fsync ftpd ftpget ftpput fuser
  getconf getopt getty grep groups gunzip gzip halt hd hdparm head hexdump hexedit hostid hostname httpd hush hwclock
  i2cdetect i2cdump i2cget i2cset i2ctransfer id ifconfig ifdown ifplugd ifup inetd init inotifyd insmod install
  ionice iostat ip ipaddr ipcalc ipcrm ipcs iplink ipneigh iproute iprule iptunnel kill killall killall5 klogd last
  less link linux32 linux64 linuxrc ln loadfont loadkmap logger login logname logread losetup lpd ls lsattr lsmod
  lsof lspci lsscsi lsusb lzcat lzma lzop makedevs man md5sum mdev mesg microcom mim mkdir mkdosfs mke2fs mkfifo
  mkfs.ext2 mkfs.vfat mknod mkpasswd mkswap mktemp modinfo modprobe more mount mountpoint mpstat mt mv nameif nc
  netstat nice nl nmeter nohup nologin nproc nsenter nslookup ntpd nuke od openvt partprobe passwd paste patch pgrep
  pidof ping ping6 pipe_progress pivot_root pkill pmap poweroff powertop printenv printf ps pscan pstree pwd pwdx
  rdate readahead readlink realpath reboot renice reset resize resume rev rm rmdir rmmod route rpm rpm2cpio run-init
  run-parts runsv runsvdir rx script sed sendmail seq setfattr setkeycodes setpriv setsid setuidgid sh sha1sum
  sha256sum sha3sum sha512sum shred shuf sleep smemcap softlimit sort split ssl_client start-stop-daemon stat strings
  stty su sulogin sum sv svc svlogd svok swapoff swapon switch_root sync sysctl syslogd tac tail tar taskset tc
  tcpsvd tee telnet telnetd test tftp tftpd time timeout top touch tr traceroute traceroute6 tree true truncate ts
  tsort tty tunctl ubirename udhcpc udhcpd udpsvd uevent umount uname uncompress unexpand uniq unix2dos unlink unlzma
  unshare unxz unzip uptime users usleep uudecode uuencode vconfig vi vlock volname w wall watch watchdog wc wget
  which who whoami whois xargs xxd xz xzcat yes zcat`.split(/\s+/),
);

/** What people look for in the images of Debian and Ubuntu, in vain. */
const notInDebian = new Set('wget curl nslookup dig nc ping ip ifconfig netstat vi vim nano httpd busybox'.split(' '));

const addedInAlpine = new Set(['apk', 'getent', 'ldd', 'ldconfig', 'iconv', 'envsubst']);

/**
 * Whether an image of the distribution has the program, or may have it.
 * @param isInShell the shell of the sample images runs every applet, also those that have no link
 */
export function mayHave(distribution: Distribution, name: string, isInShell: boolean): boolean {
  switch (distribution) {
    case 'busybox':
      return applets.has(name);
    case 'alpine':
      return (applets.has(name) && name !== 'httpd') || addedInAlpine.has(name);
    case 'sample':
      return isInShell ? applets.has(name) : name === 'busybox' || sampleApplets.includes(name);
    case 'debian':
      return !notInDebian.has(name);
    case 'scratch':
      return false;
    case 'unknown':
      return true;
  }
}

export const usesBusybox = (distribution: Distribution): boolean =>
  distribution !== 'debian' && distribution !== 'unknown';
