import { describeEntry, type Message } from '@wherry/store/member';

/** A Raft message in one line. */
export function summarizeMessage(message: Message): string {
  const about = (text: string): string => `${message.kind}, term ${message.term}${text && `: ${text}`}`;
  switch (message.kind) {
    case 'preVote':
    case 'requestVote':
      return about(`my log ends at ${message.lastIndex}, of term ${message.lastTerm}`);
    case 'preVoteReply':
    case 'requestVoteReply':
      return about(message.granted ? 'granted' : 'refused');
    case 'appendEntries': {
      const [first, ...more] = message.entries;
      if (first === undefined) {
        return about(`no entries, commit ${message.commit}`);
      }
      return about(
        `entry ${first.index} (${describeEntry(first)})${more.length > 0 ? ` and ${more.length} more` : ''}`,
      );
    }
    case 'appendEntriesReply':
      return about(`my log matches up to ${message.match}`);
    case 'appendEntriesReject':
      return about(`my log does not match at ${message.prevIndex}`);
    case 'heartbeat':
      return about(`commit ${message.commit}`);
    case 'readIndexReply':
      return about(`read at ${message.index}`);
    case 'propose':
      return about(message.data.map((data) => describeEntry({ data })).join(', '));
    case 'heartbeatReply':
    case 'installSnapshot':
    case 'timeoutNow':
    case 'readIndex':
      return about('');
  }
}

/** Returns the message's fields, with a description of each entry in place of its bytes. */
export function messageFields(message: Message): object {
  if (message.kind === 'propose') {
    return { ...message, data: message.data.map((data) => describeEntry({ data })) };
  }
  if (message.kind !== 'appendEntries') {
    return message;
  }
  return { ...message, entries: message.entries.map((entry) => ({ ...entry, data: describeEntry(entry) })) };
}
