// The paths below /debug/pprof, which --profiling and the store's --enable-pprof open. The profiles are V8's, so
// `go tool pprof` cannot read them.
// Upstream: k8s.io/apiserver/pkg/server/routes/profiling.go.
import type { Clock } from '../clock/clock.ts';

const ROOT = '/debug/pprof';
const SECONDS_DEFAULT = 30;
const SECONDS_MAX = 300;

const INDEX = `<html>
<head><title>/debug/pprof/</title></head>
<body>
/debug/pprof/<br>
Types of profiles available:
<ul>
<li><a href="heap">heap</a>: the statistics of V8's heap.</li>
<li><a href="profile">profile</a>: a CPU profile for Chrome's DevTools, over the time in the parameter seconds.</li>
</ul>
</body>
</html>
`;

export interface ProfileAnswer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

/** @returns undefined for a path outside /debug/pprof */
export type Profiles = (path: string, query: URLSearchParams) => Promise<ProfileAnswer | undefined>;

export function nodeProfiles(clock: Clock): Profiles {
  let isProfiling = false;

  async function cpuProfile(seconds: number): Promise<ProfileAnswer> {
    if (seconds > SECONDS_MAX) {
      return answer(400, 'text/plain', `profile duration exceeds ${SECONDS_MAX} seconds\n`);
    }
    if (isProfiling) {
      return answer(500, 'text/plain', 'Could not enable CPU profiling: cpu profiling already in use\n');
    }
    const session = new (process.getBuiltinModule('node:inspector/promises').Session)();
    session.connect();
    isProfiling = true;
    try {
      await session.post('Profiler.enable');
      await session.post('Profiler.start');
      await clock.sleep(seconds * 1000);
      const { profile } = await session.post('Profiler.stop');
      return answer(200, 'application/json', JSON.stringify(profile));
    } finally {
      isProfiling = false;
      session.disconnect();
    }
  }

  return async (path, query) => {
    switch (path) {
      case ROOT:
        return { status: 302, headers: { location: `${ROOT}/` }, body: '' };
      case `${ROOT}/`:
        return answer(200, 'text/html', INDEX);
      case `${ROOT}/heap`:
        return answer(200, 'application/json', JSON.stringify(process.getBuiltinModule('node:v8').getHeapStatistics()));
      case `${ROOT}/profile`: {
        const seconds = Number(query.get('seconds'));
        return cpuProfile(seconds > 0 ? seconds : SECONDS_DEFAULT);
      }
      default:
        return path.startsWith(`${ROOT}/`) ? answer(404, 'text/plain', 'Unknown profile\n') : undefined;
    }
  };
}

function answer(status: number, type: string, body: string): ProfileAnswer {
  return { status, headers: { 'content-type': `${type}; charset=utf-8` }, body };
}
