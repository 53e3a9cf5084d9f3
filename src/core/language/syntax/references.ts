import type { Reference } from "../../base/sources/import-graph.js";
import { scan, type Token } from "./tokens.js";

/** The file of an `import`, an `include`, a `part of` or a `refines`. The span includes the quotes. */
export interface SpecReference extends Reference {
  readonly kind: "import" | "include" | "part of" | "refines";
  readonly alias: string | undefined;
}

/** Returns the files that a spec names, without parsing it. Exact if the text has no syntax errors. */
export function referencesIn(text: string): readonly SpecReference[] {
  return referencesAmong(scan(text).tokens);
}

export function referencesAmong(tokens: readonly Token[]): readonly SpecReference[] {
  return tokens.flatMap(({ text, span }, at): readonly SpecReference[] => {
    if (!/^".*"$/.test(text)) return [];
    const word = (distance: number): string | undefined => tokens[at + distance]?.text;
    const file = { path: text.slice(1, -1), span };
    if (word(-1) === "from" && word(-3) === "refines") return [{ kind: "refines", ...file, alias: undefined }];
    if (word(-1) === "include") return [{ kind: "include", ...file, alias: undefined }];
    if (at === 2 && word(-2) === "part" && word(-1) === "of") return [{ kind: "part of", ...file, alias: undefined }];
    if (word(-1) !== "import") return [];
    return [{ kind: "import", ...file, alias: word(1) === "as" ? word(2)?.normalize() : undefined }];
  });
}

/** Returns the path after the `part of` with which a text begins; undefined if it is no part. */
export function specOfPart(text: string): string | undefined {
  const [first] = /\bpart\s/.test(text) ? referencesIn(text) : [];
  return first?.kind === "part of" ? first.path : undefined;
}

/** True if a text begins with `spec` and a name. It may have errors after that. */
export function beginsAsSpec(text: string): boolean {
  const [keyword, name] = /\bspec\s/.test(text) ? scan(text).tokens : [];
  return keyword?.text === "spec" && name?.kind === "word";
}

/** True if a text is neither blank, nor begins as a spec or a part. No message may quote such a file. */
export function isForeignText(text: string): boolean {
  return text.trim() !== "" && !beginsAsSpec(text) && specOfPart(text) === undefined;
}

export function includesIn(text: string): readonly SpecReference[] {
  return referencesIn(text).filter(({ kind }) => kind === "include");
}
