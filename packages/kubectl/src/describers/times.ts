/** Formats a timestamp as Go's RFC1123Z, in UTC: `Sat, 21 Nov 2026 01:23:13 +0000`. */
export function timeText(time: string | undefined): string | undefined {
  if (time === undefined) {
    return undefined;
  }
  const date = new Date(time);
  if (Number.isNaN(date.getTime())) {
    return time;
  }
  return date.toUTCString().replace('GMT', '+0000');
}

/** Formats a time field that Go cannot leave out, and so prints as its zero time. */
export function timeOrZeroText(time: string | undefined): string {
  return timeText(time ?? undefined) ?? 'Mon, 01 Jan 0001 00:00:00 +0000';
}

/** Go's default format, in UTC: `2026-11-21 01:23:13 +0000 UTC`. */
export function goTimeText(time: string | undefined): string | undefined {
  return time?.replace('T', ' ').replace('Z', ' +0000 UTC');
}
