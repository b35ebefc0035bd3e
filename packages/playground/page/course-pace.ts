import { useEffect, useMemo, useRef } from 'preact/hooks';
import { usePlayground } from './context.ts';

/** The speed after so many virtual seconds, so that a long wait is short. */
const speeds = [
  { afterS: 1.5, speed: 5 },
  { afterS: 7, speed: 20 },
  { afterS: 20, speed: 60 },
] as const;

/**
 * Sets the speed while a challenge's check runs, and 1 afterwards. It stops as soon as the user sets another.
 * @returns a function to call when the user starts the run
 */
export function usePace(isRunning: boolean): () => void {
  const { status, setSpeed } = usePlayground();
  const startedUs = useMemo(() => status.nowUs, [isRunning]);
  const speed = speeds.findLast(({ afterS }) => status.nowUs - startedUs >= afterS * 1e6)?.speed ?? 1;
  /** The speeds that were set here; undefined while the user is in control. */
  const own = useRef<Set<number>>(undefined);
  useEffect(() => {
    if (own.current?.has(status.speed) === false) own.current = undefined;
  }, [status.speed]);
  useEffect(() => {
    if (own.current === undefined) return;
    if (isRunning) {
      own.current.add(speed);
      setSpeed(speed);
      return;
    }
    // The run has not begun yet.
    if (own.current.size === 0) return;
    own.current = undefined;
    // A new cluster has a speed of its own.
    if (status.phase === 'ready') setSpeed(1);
  }, [isRunning, speed]);
  return () => {
    own.current = new Set();
  };
}
