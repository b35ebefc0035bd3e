import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run, succeed } from '../../harness/run.ts';

/** Busybox with these instructions of a Dockerfile. */
const variants = {
  plain: [],
  entrypoint: ['ENTRYPOINT ["echo", "entrypoint"]', 'CMD ["cmd", "$(A)"]'],
  settings: ['ENV A=image B=image HOME=/image-home', 'WORKDIR /home/app'],
  named: ['USER app'],
  numeric: ['USER 1000'],
  grouped: ['USER 1234:5678'],
  volume: ['VOLUME /home/app'],
} as const;

export type Variant = keyof typeof variants;
export const imageOf = (variant: Variant): string => `wherry-test/kubelet-oracle:${variant}`;
export const images = (Object.keys(variants) as Variant[]).map(imageOf);

/** Answers one HTTP request with $ANSWER. The first request goes to the container's log. */
const respond = String.raw`#!/bin/sh
while IFS= read -r line && [ ${'$'}{#line} -gt 1 ]; do request="$request$line
"; done
[ -n "$request" ] && [ ! -e /tmp/asked ] && : >/tmp/asked && printf '%sasked\n' "$request" >/proc/1/fd/1
case $request in *' /moved '*) ANSWER='HTTP/1.1 500 Moved\r\nContent-Length: 5\r\n\r\nmoved' ;; esac
printf "$ANSWER"
`;

/** Makes the images in Docker, by way of a tree of files in `folder`. */
export async function makeImages(folder: string): Promise<void> {
  const root = join(folder, 'image');
  for (const path of ['bin', 'etc', 'tmp', 'home/app']) {
    mkdirSync(join(root, path), { recursive: true });
  }
  writeFileSync(join(root, 'etc/passwd'), 'root:x:0:0::/root:/bin/sh\napp:x:1000:1001::/home/app:/bin/sh\n');
  writeFileSync(join(root, 'etc/group'), 'root:x:0:\nwheel:x:10:root\napp:x:1001:\nextra:x:2000:app\n');
  writeFileSync(join(root, 'home/app/file'), 'of the image\n');
  writeFileSync(join(root, 'bin/respond'), respond, { mode: 0o755 });
  const pack = `cp "$(command -v busybox)" bin/busybox; chmod 1777 tmp
    for name in $(busybox --list); do [ "$name" = busybox ] || ln -s busybox "bin/$name"; done
    tar -cf ../image.tar .`;
  await succeed('sh', ['-ec', pack], { cwd: root });
  for (const [variant, instructions] of Object.entries(variants)) {
    const changes = ['ENV PATH=/bin', ...instructions].flatMap((instruction) => ['--change', instruction]);
    await succeed('docker', ['import', ...changes, join(folder, 'image.tar'), imageOf(variant as Variant)]);
  }
}

export async function removeImages(): Promise<void> {
  const { stdout } = await run('docker', ['images', '--format={{.Repository}}:{{.Tag}}', 'wherry-test/kubelet-oracle']);
  const present = stdout.split('\n').filter((name) => name !== '');
  if (present.length > 0) {
    await succeed('docker', ['rmi', ...present]);
  }
}
