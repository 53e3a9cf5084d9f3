import { asMisreading, type Diagnostic } from "../../../core/base/diagnostic.js";
import type { Spec } from "../../core.js";
import { reachedBy, searchedIn } from "../../evaluate/index.js";

const RENAMING = /^W0221$/;
/** The comment that a translation has for each renaming. */
const RENAMED =
  /\b(Label|Procedure|Process|variable|Parameter) (\w+)(?: of \w+ \w+)? at line \d+ col \d+ changed to (\w+)/g;
const TRANSLATION = /BEGIN TRANSLATION.*?END TRANSLATION/s;
/** A string that is no label itself. */
const COMPARED_STRING = /(?<=")\w+(?="(?!\s*:[^>]))/g;
const PROCESS_ID = /\bprocess[\s(]+\w+\s*=\s*"\w+"/g;

/**
 * Removes the warning that PlusCal renames `x` to `x_`, if there are claims, and no claim or string may mean it. If a
 * string has the old name of a label, and the author never writes `x_`, the claims are about another
 * algorithm than the written one.
 */
export function withoutHarmlessRenamings(warnings: readonly Diagnostic[], spec: Spec): readonly Diagnostic[] {
  const others = warnings.filter(({ code }) => !RENAMING.test(code));
  const claims = [...spec.invariants, ...spec.properties];
  if (others.length === warnings.length || (claims.length === 0 && !hasAssertion(spec))) return warnings;
  const reached = reachedBy([...claims, ...spec.constraints, ...spec.actionConstraints]);
  const called = reached.flatMap((expr) =>
    expr.kind === "call" && expr.target.kind !== "parameter" ? expr.target : [],
  );
  const written = [spec.input, ...spec.input.modules].map(({ text }) => text.replace(TRANSLATION, ""));
  const strings = written.flatMap((text) => text.replace(PROCESS_ID, "").match(/(?<=")\w+(?=")/g) ?? []);
  const mayBeMeant = ([, subject, name = ""]: RegExpMatchArray): boolean => {
    const namesakes = called.filter((each) => each.name === name);
    if (subject === "variable" || subject === "Parameter") return namesakes.length > 0;
    // The others become actions. A label is also a string in `pc`, and a procedure in `stack`.
    return namesakes.some(({ kind }) => kind !== "variable") || (subject !== "Process" && strings.includes(name));
  };
  const translations = [spec.input.text, ...spec.source.others.map(({ source }) => source.text)];
  const renamed = translations.flatMap((text) => [...text.matchAll(RENAMED)]);
  const meant = renamed.filter(mayBeMeant);
  if (renamed.length > 0 && meant.length === 0) return others;
  const words = new Set(written.flatMap((text) => text.match(/\w+/g) ?? []));
  const compared = written.flatMap((text) => text.replace(PROCESS_ID, "").match(COMPARED_STRING) ?? []);
  const isMissed = ([, subject, old = "", given = ""]: RegExpMatchArray): boolean =>
    subject === "Label" && compared.includes(old) && !words.has(given);
  const [, , name, renaming] = meant.find(isMissed) ?? [];
  if (name === undefined) return warnings;
  const reason = `a claim may use \`${name}\`, which the translation of PlusCal has renamed to \`${renaming}\``;
  return warnings.map((each) => (RENAMING.test(each.code) ? asMisreading(each, reason) : each));
}

function hasAssertion(spec: Spec): boolean {
  return reachedBy(searchedIn(spec)).some((expr) => expr.kind === "native" && expr.name === "Assert");
}
