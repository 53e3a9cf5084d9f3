/** The part of Eleventy that the manual uses. The package has no types. */
declare module "@11ty/eleventy" {
  interface Config {
    setIncludesDirectory(folder: string): void;
    setTemplateFormats(formats: readonly string[]): void;
    addNunjucksGlobal(name: string, value: unknown): void;
    addTemplate(path: string, content: string, data: object): void;
  }

  export default class Eleventy {
    constructor(input: string, output: string, options: { configPath: false; config(config: Config): void });
    disableLogger(): void;
    write(): Promise<unknown>;
  }
}
