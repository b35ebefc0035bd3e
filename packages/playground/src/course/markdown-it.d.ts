// The package has no types. These are the parts that read-prose.ts uses.
declare module 'markdown-it' {
  export interface Token {
    readonly type: string;
    readonly tag: string;
    /** 1 opens an element, and -1 closes it. */
    readonly nesting: 1 | 0 | -1;
    /** How many elements are around it. */
    readonly level: number;
    /** The lines of a block, from 0, without the last. */
    readonly map: readonly [number, number] | null;
    readonly hidden: boolean;
    readonly content: string;
    /** The language of a code block. */
    readonly info: string;
    readonly children: readonly Token[] | null;
    attrGet(name: string): string | null;
  }
  export default function markdownIt(options: { html: boolean }): { parse(text: string, env: object): Token[] };
}
