/* The evidence that an algorithm has changed, if the translation in its file does not match it. */
import type { Diagnostic } from "../../base/diagnostic.js";
import type { Span } from "../../base/source.js";
import type { Translation } from "./translate.js";

export interface Doubt {
  /** The place of `--algorithm`. */
  readonly keyword: Span;
  /** Undefined if the file does not show whether the algorithm or its translation was edited. */
  readonly hasChanged: boolean | undefined;
  /** Those of an algorithm that was translated once, and now cannot be. */
  readonly errors: readonly Diagnostic[];
}

/** Comments that only a translator writes. */
const GENERATED = /Init == \(\* (?:Global|Process|Procedure) | to prevent deadlock on termination\.? \*\)/;

/** True if an algorithm that has these errors was once translated. Another translator reads Distributed PlusCal. */
export function isBroken(text: string, hasChecksum: boolean, errors: readonly Diagnostic[]): boolean {
  const isTooLarge = errors.some(({ code }) => code === "E1408");
  return (hasChecksum || GENERATED.test(text)) && !isTooLarge && !/PlusCal\s+options\s*\([^)]*distpcal/.test(text);
}

/** True if the algorithm has a name that the written translation lacks. An edit of a translation rarely removes one. */
export function hasNewName(algorithm: string, { lines }: Translation, written: string): boolean {
  const namesIn = (text: string) => new Set(text.replace(/\(\*.*?\*\)|\\\*.*/g, "").match(/\b[a-z]\w*/gi));
  const [own, old] = [namesIn(`${algorithm}\ndefaultInitValue Assert PrintT Head`), namesIn(written)];
  return [...namesIn(lines.join("\n"))].some((name) => own.has(name) && !old.has(name));
}
