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

/** @throws TypeError if an option that is not `known` has a value */
export function refuseUnknownOptions(options: object, known: readonly string[]): void {
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined || known.includes(name)) continue;
    const likely = suggest(name, known);
    throw new TypeError(`there is no option \`${name}\`${likely ? `; did you mean \`${likely}\`?` : ""}`);
  }
}
