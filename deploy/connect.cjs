// `node -e <this text> HOST PORT MILLISECONDS`: tries one TCP connection for `wherry doctor`, in a node or in a pod.
// When it fails, it prints why and exits with 1.
const [host, port, limitMs] = process.argv.slice(-3);
const end = (problem) => process.stdout.write(problem, () => process.exit(problem === '' ? 0 : 1));

require('node:net')
  .connect({ host, port }, () => end(''))
  .on('error', ({ message, code }) => end(message || code));
// After a stall, a connection that was made meanwhile is seen first.
setTimeout(() => setImmediate(end, 'no answer'), Number(limitMs));
