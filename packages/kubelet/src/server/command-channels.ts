// exec and attach over a WebSocket. The channels are 0 stdin, 1 stdout, 2 stderr, 3 error and 4 resize; v5 adds 255,
// which closes a stream. Before v4 the error channel carries plain text, and nothing on success.
import type { Status } from '@wherry/api';
import type { ChannelSocket } from './channel-socket.ts';
import type { CommandClient, CommandInput, RemoteStreams } from './remote-command.ts';

/** The protocols are in order of preference; the last is for clients that name none. */
export const commandChannelProtocols: readonly string[] = [
  'v5.channel.k8s.io',
  'v4.channel.k8s.io',
  'v4.base64.channel.k8s.io',
  'channel.k8s.io',
  'base64.channel.k8s.io',
  '',
];

const channel = { stdin: 0, stdout: 1, stderr: 2, error: 3, resize: 4, close: 255 } as const;

/** Like upstream's server, first sends an empty message, which tells the client that the connection is established. */
export async function channelClient(
  socket: ChannelSocket,
  protocol: string,
  streams: RemoteStreams,
): Promise<CommandClient> {
  const first = streams.stdout ? channel.stdout : streams.stderr ? channel.stderr : channel.error;
  const knowsStatus = /^v\d/.test(protocol);
  const client: CommandClient = {
    get open() {
      return socket.open;
    },
    listen: (input) => listen(socket, input),
    resume: () => socket.resume(),
    send: (stream, payload) => socket.send(channel[stream], payload),
    finish: async (status) => {
      const text = knowsStatus ? JSON.stringify(status) : errorText(status);
      if (text !== '') {
        await socket.send(channel.error, Buffer.from(text));
      }
      socket.close();
    },
  };
  await socket.send(first, new Uint8Array());
  return client;
}

const errorText = ({ status, message }: Status): string => (status === 'Success' ? '' : (message ?? ''));

function listen(socket: ChannelSocket, input: CommandInput): void {
  socket.listen(
    (number, payload) => {
      switch (number) {
        case channel.stdin:
          if (!input.stdin(payload)) {
            socket.pause();
          }
          break;
        case channel.resize:
          input.resize(payload);
          break;
        case channel.close:
          if (payload[0] === channel.stdin) {
            input.stdinEnd();
          }
          break;
        default:
          break;
      }
    },
    () => input.gone(),
  );
}
