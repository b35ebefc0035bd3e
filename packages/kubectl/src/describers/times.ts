/** Formats a timestamp as Go's RFC1123Z, in UTC: `Sat, 21 Nov 2026 01:23:13 +0000`. */
export function timeText(time: string | undefined): string | undefined {
  if (time === undefined) return undefined;
  const date = new Date(time);
  if (Number.isNaN(date.getTime())) return time;
  return date.toUTCString().replace('GMT', '+0000');
}
