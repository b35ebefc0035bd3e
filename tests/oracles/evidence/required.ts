// Which recorded signs a run must show.
import { type Exception, type Exit, exceptions, exits } from './chance.ts';
import type { Recording } from './recording.ts';

/** @param facts what the lab observed in the run */
export function requiredSigns(recording: Recording, scenario: string, facts: ReadonlySet<string>): readonly string[] {
  const recorded = recording.signs[scenario];
  const ofExits = exits.filter(({ fact }) => facts.has(fact)).flatMap((exit) => signsOfExit(recording, exit));
  const excusing = exceptions.filter(
    ({ appliesTo, requiredIf }) =>
      appliesTo(scenario, recorded) && (requiredIf === undefined || !facts.has(requiredIf)),
  );
  return [...new Set([...recorded, ...ofExits])].filter((sign) => !excusing.some(({ signs }) => signs.test(sign)));
}

/** The signs that all scenarios with this exit have in common. They are due after such an exit in any other too. */
function signsOfExit(recording: Recording, { mark, signs }: Exit): readonly string[] {
  const [first = [], ...others] = Object.values(recording.signs).filter((recorded) => recorded.includes(mark));
  return first.filter((sign) => signs.test(sign) && others.every((recorded) => recorded.includes(sign)));
}

/** Those that cover no sign of any official run. */
export function unusedExceptions({ signs, occasionalSigns }: Recording): readonly Exception[] {
  const covers = (exception: Exception, scenario: string): boolean =>
    exception.appliesTo(scenario, signs[scenario]) &&
    [...signs[scenario], ...occasionalSigns[scenario]].some((sign) => exception.signs.test(sign));
  return exceptions.filter((exception) => !Object.keys(signs).some((scenario) => covers(exception, scenario)));
}
