import { closureOf } from "../../core/base/closure.js";
import { type Diagnostic, inExcerpt } from "../../core/base/diagnostic.js";
import { Source, type Span } from "../../core/base/source.js";
import type { Declaration, Parameter } from "../../core/language/syntax/ast.js";
import { importedMacros, macrosIn } from "../../core/language/syntax/grammar.js";
import { parse } from "../../core/language/syntax/parse.js";
import { scan } from "../../core/language/syntax/tokens.js";
import { changedCalls, changedExits } from "./builtin-calls.js";
import { answerNamesOf, asksForProof, headingOf, isHelper, isInvariant, namesOf, wordsIn } from "./declarations.js";
import * as errors from "./errors.js";
import { importedNames } from "./hidden-imports.js";
import type { Answerable, Exercise, Lab } from "./lab.js";

/** The parts of an answer's file that count. Spans refer to `source`, which has `offset` characters before the file. */
export interface TakenAnswer {
  readonly file: Source;
  readonly source: Source;
  readonly offset: number;
  /** One for each exercise of the lab. */
  readonly written: readonly Declaration[];
  /** The answer's own definitions, macros, procedures, constants and types that `written` uses, and its lemmas. */
  readonly helpers: readonly Declaration[];
  /** Other declarations that the lab does not have. */
  readonly added: readonly Declaration[];
  readonly ignored: readonly string[];
}

export interface Refusal {
  readonly diagnostics: readonly Diagnostic[];
  readonly ignored: readonly string[];
}

/** Finds the marked declarations and their helpers in a whole spec, or in a text of only declarations. */
export function takeAnswer(lab: Lab, file: Source): TakenAnswer | Refusal {
  const { tokens } = scan(file.text);
  const header = tokens[0]?.text === "spec" ? "" : "spec Answer\n";
  const source = new Source(file.name, header + file.text);
  const offset = header.length;
  const visible = lab.spec.declarations.filter((d) => !lab.hidden.includes(d));
  const given = new Set(visible.flatMap(namesOf).map(({ text }) => text));
  for (const { name } of importedNames(lab, false)) given.add(name);
  const macros = new Set([...macrosIn(tokens), ...visible.flatMap((d) => (d.kind === "macro" ? [d.name.text] : []))]);
  for (const d of visible) if (d.kind === "import") macros.add(importedMacros(d.alias?.text));
  for (const d of visible) if (d.kind === "procedure") macros.add(`${d.name.text}()`);
  const declared = new Set([...given, ...tokens.map(({ text }) => text)]);
  const { spec, diagnostics } = parse(source, header === "" ? undefined : { macros, declared });
  const refuse = (found: readonly Diagnostic[], ignored: readonly string[]): Refusal => ({
    diagnostics: found.map((each) => inExcerpt(each, file, offset)),
    ignored,
  });
  if (spec === undefined) return refuse(diagnostics, []);

  const named = (name: string) => spec.declarations.filter((d) => answerNamesOf(d).some(({ text }) => text === name));
  const own = new Set(
    spec.declarations.filter((d) => namesOf(d).some((name, at) => at === 0 && !given.has(name.text))),
  );
  const problems = lab.exercises.flatMap((exercise) => {
    const { declaration, name } = exercise;
    const others = [...own].flatMap(namesOf).map(({ text }) => text);
    const found = named(name.text);
    return mismatchOf(exercise, found, others) ?? fairnessError(declaration, lab.source, found[0], source) ?? [];
  });
  const written = lab.exercises.flatMap(({ name }) => named(name.text));
  const lemmas = asksForProof(lab) ? [...own].filter(isInvariant) : [];
  const reached = closureOf([...written, ...lemmas], ({ span }) => {
    const words = new Set(wordsIn(source, span));
    return [...own].filter((d) => isHelper(d) && namesOf(d).some(({ text }) => words.has(text)));
  });
  const helpers = [...own].filter((d) => reached.has(d));
  problems.push(...changedCalls(lab, [...written, ...helpers]), ...changedExits(lab, helpers));
  problems.push(...addedAtomicity(lab, [...written, ...helpers]));

  const rest = spec.declarations.filter((d) => !reached.has(d) && !(own.has(d) && isHelper(d)));
  const ignored = editsOf(lab, rest, source, header === "");
  if (problems.length > 0) return refuse(problems, ignored);
  const added = rest.filter((d) => own.has(d) || (d.kind === "import" && ignored.includes(headingOf(d))));
  return { file, source, offset, written, helpers, added, ignored };
}

function mismatchOf(exercise: Exercise, found: readonly Declaration[], others: readonly string[]) {
  const [d, second] = found;
  const wanted = exercise.declaration;
  const heading = headingOf(wanted);
  const name = exercise.name.text;
  const at = (each: Declaration): Span => answerNamesOf(each).find(({ text }) => text === name)?.span ?? each.span;
  if (d === undefined) return errors.missingDeclaration(heading, name, others);
  if (second !== undefined) return errors.otherDeclaration(at(second), `the answer declares \`${name}\` twice`);
  if (d.kind !== wanted.kind || headingOf(d) !== heading) {
    const form = wanted.kind === "macro" ? `${heading} { … }` : wanted.kind === "def" ? `${heading} = …` : heading;
    return errors.otherDeclaration(at(d), `the lab asks for \`${form}\``);
  }
  // With a further `var`, an answer could assign a variable that the lab passes as a value.
  const parametersOf = (each: Declaration): readonly Parameter[] =>
    each.kind === "macro" || each.kind === "procedure" ? each.parameters : [];
  const added = parametersOf(d).find(({ isVariable }, i) => isVariable && !parametersOf(wanted)[i]?.isVariable);
  return (
    added && errors.otherDeclaration(added.span, `\`${added.name.text}\` is not a \`var\` parameter in the handout`)
  );
}

/** An `atomic procedure` or `atomic def` would exempt the answer from the lab's `memory`. */
function addedAtomicity({ exercises }: Lab, answered: readonly Declaration[]): readonly Diagnostic[] {
  const ifAtomic = (d: Declaration) => ("isAtomic" in d ? [d] : []);
  const allowed = exercises.flatMap(({ declaration }) => ifAtomic(declaration)).map(({ name }) => name.text);
  return answered
    .flatMap(ifAtomic)
    .filter(({ name }) => !allowed.includes(name.text))
    .map(({ kind, name: { text, span } }) =>
      errors.otherDeclaration(
        span,
        `\`${text}\` is not an \`atomic ${kind === "macro" ? "def" : kind}\` in the handout`,
      ),
    );
}

const STRENGTH = { none: 0, weak: 1, strong: 2 };

/** Fairness applies to each value of the parameters, so other parameters can be a stronger assumption too. */
function fairnessError(wanted: Answerable, lab: Source, d: Declaration | undefined, source: Source) {
  if (d === undefined || !("fairness" in d) || !("fairness" in wanted) || d.fairness === "none") return undefined;
  const refuse = (what: string) => errors.otherDeclaration(d.name.span, `\`${d.name.text}\` ${what} in the handout`);
  if (STRENGTH[d.fairness] > STRENGTH[wanted.fairness]) return refuse("may not assume more fairness than it has");
  const setsOf = (each: typeof d, from: Source): string =>
    (each.kind === "action"
      ? each.parameters.flatMap(({ patterns, set }) => patterns.map(() => set))
      : [each.parameter?.set]
    )
      .map((set) => set && tokensOf(set.span, from))
      .join();
  return setsOf(d, source) === setsOf(wanted, lab)
    ? undefined
    : refuse("is fair, so it needs the parameters that it has");
}

function tokensOf(span: Span, source: Source): string {
  return scan(source.slice(span))
    .tokens.map(({ text }) => text)
    .join(" ");
}

/** Returns the headings of what the rest of an answer changes. Layout, comments and narration do not count. */
function editsOf(lab: Lab, rest: readonly Declaration[], source: Source, isWhole: boolean): readonly string[] {
  const given = lab.spec.declarations.filter((d) => !lab.exercises.some(({ declaration }) => declaration === d));
  const [inLab, inAnswer] = [new Set(given.map((d) => tokensOf(d.span, lab.source))), new Set(rest.map(headingOf))];
  const changed = rest.filter((d) => !inLab.has(tokensOf(d.span, source)));
  const deleted = isWhole ? given.filter((d) => !lab.hidden.includes(d) && !inAnswer.has(headingOf(d))) : [];
  return [...new Set([...changed, ...deleted].filter(({ kind }) => kind !== "narration").map(headingOf))];
}
