import { suggest } from "./suggest.js";

export interface WarningOptions {
  /** Receives a sentence for each option that has no effect. Default: `console.warn`. */
  readonly onWarning?: ((text: string) => void) | undefined;
}

/** Warns that the option `name` has no effect. */
export function warnNoEffect(options: WarningOptions, name: string, why: string): void {
  const { onWarning = (text) => console.warn(`everystep: ${text}`) } = options;
  onWarning(`the option \`${name}\` has no effect: ${why}`);
}

export function warnAboutUnknown(options: WarningOptions, known: readonly string[]): void {
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined || name === "onWarning" || known.includes(name)) continue;
    const likely = suggest(name, known);
    warnNoEffect(options, name, likely === undefined ? "there is no such option" : `did you mean \`${likely}\`?`);
  }
}
