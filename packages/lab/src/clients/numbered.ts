/** A longer name, such as `$name`, is a script's own variable. `$nGi`, and a whole string `$nm`, are quantities. */
const NUMBER = /\$n(?![a-z_])|(?<=")\$n(?=[mksh]")/g;

/** Replaces `$n` in a path, or in a text of JSON. */
export const withNumber = (text: string, number: number): string => text.replace(NUMBER, String(number));
