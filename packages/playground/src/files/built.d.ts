// What is left of a `*.build-time.ts` module in a bundle. The page imports them as `#built/…`, so that its type check
// does not follow their imports into Node.js and the whole simulation.
export const text: string;
