// The part of Eleventy that the manual uses. The package has no types.
declare module '@11ty/eleventy' {
  interface MarkdownIt {
    set(options: { highlight(code: string, language: string): string }): MarkdownIt;
    enable(rule: string): MarkdownIt;
  }
  interface Configuration {
    addTemplate(path: string, content: string, data: object): void;
    amendLibrary(format: 'md', amend: (library: MarkdownIt) => void): void;
    setTemplateFormats(formats: string): void;
  }
  export default class Eleventy {
    constructor(input: string, output: undefined, options: { configPath: false; config(config: Configuration): void });
    disableLogger(): void;
    toJSON(): Promise<{ url: string; content: string }[]>;
  }
}
