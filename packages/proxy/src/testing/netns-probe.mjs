// Test client. Each input line is a job: connect to a Service `count` times, from a new socket each time. It prints the
// results as JSON: the first reply, an error code, or `timeout`.
import { createSocket } from 'node:dgram';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';

function tcp(host, port, answer) {
  const socket = connect({ host, port });
  socket.on('error', ({ code }) => answer(code === 'ECONNRESET' ? 'ECONNREFUSED' : code));
  socket.on('data', (data) => answer(String(data).trim()));
  return () => socket.destroy();
}

function udp(host, port, answer) {
  const socket = createSocket(host.includes(':') ? 'udp6' : 'udp4');
  socket.on('error', ({ code }) => answer(code));
  socket.on('message', (data) => answer(String(data)));
  socket.connect(port, host, () => socket.send('x'));
  return () => socket.close();
}

for await (const line of createInterface({ input: process.stdin })) {
  const { protocol, host, port, count, waitMs } = JSON.parse(line);
  const answers = [];
  while (answers.length < count) {
    let close;
    let timer;
    const answer = await new Promise((resolve) => {
      timer = setTimeout(resolve, waitMs, 'timeout');
      close = (protocol === 'udp' ? udp : tcp)(host, port, resolve);
    });
    clearTimeout(timer);
    close();
    answers.push(answer);
  }
  console.log(JSON.stringify(answers));
}
