// Ends a script that was started on Windows itself, where sh and npm would fail with misleading messages.
if (process.platform === 'win32') {
  process.stderr.write('On Windows, Wherry needs WSL 2: run "wsl --install", and clone and start it in there.\n');
  process.exit(1);
}
