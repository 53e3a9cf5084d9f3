import { type Diagnostic, inTextOrder, isError } from "../../core/base/diagnostic.js";
import { present } from "../../core/base/present.js";
import { isInside, Source } from "../../core/base/source.js";
import type { CompileOptions } from "../../core/language/compilation.js";
import { resolveNames } from "../../core/language/names/resolve-names.js";
import type { Declaration, Spec } from "../../core/language/syntax/ast.js";
import { parse } from "../../core/language/syntax/parse.js";
import { isFirstOnLine } from "../../core/language/syntax/tokens.js";
import { declarationsOf } from "../../core/language/syntax/visit.js";
import type { Claim } from "../../core/model/ir.js";
import { compile, createTreeCompiler } from "../../features/assembly/steps/compile.js";
import { constantsOf, EACH, formatWith, readCases } from "./cases.js";
import {
  answerNamesOf,
  declarationOf,
  isAnswerable,
  namesOf,
  solutionNarration,
  trialsOf,
  usesIn,
} from "./declarations.js";
import * as errors from "./errors.js";
import { handoutOf } from "./handout.js";
import { importedNames } from "./hidden-imports.js";
import type { Exercise, Lab } from "./lab.js";
import { type Mark, marksIn } from "./marks.js";
import { claimsOf, proofsOf, WITH_SEARCH } from "./proofs.js";

export interface LabReading {
  /** Present exactly if there are no diagnostics. */
  readonly lab: Lab | undefined;
  /** The errors of the spec, or else those of its marks. */
  readonly diagnostics: readonly Diagnostic[];
  readonly source: Source;
}

/** Reads a teacher's file or a handout. It does not check that the solution is right. */
export function readLab(text: string, { name, read }: Pick<CompileOptions, "name" | "read"> = {}): LabReading {
  const source = new Source(name ?? "lab", text);
  const refuse = (found: readonly Diagnostic[]) => ({ lab: undefined, diagnostics: inTextOrder(found), source });
  const { spec, diagnostics } = parse(source);
  if (spec === undefined) return refuse(diagnostics);
  const other = spec.partOf ?? declarationsOf(spec.declarations, "include")[0];
  if (other !== undefined) return refuse([errors.labWithParts(other.span)]);
  const compileModel = createTreeCompiler(spec, source, read);
  const models = declarationsOf(spec.declarations, "model");
  const compilations = (models.length === 0 ? [undefined] : models).map((d) => compileModel({ model: d?.name.text }));
  const broken = compilations.find(({ model }) => model === undefined);
  if (broken !== undefined) return refuse(broken.diagnostics.filter(isError));

  const several = models.find((_, at) => compilations[at]?.combinations !== undefined);
  if (several !== undefined)
    return refuse([errors.misplacedMark(several.name.span, "a lab has no `with N in …`", "write `// @each N in …`")]);

  const found: Diagnostic[] = [];
  const marked = markedLab(spec, source, read, (each) => found.push(each));
  if (found.length > 0) return refuse(found);
  const cases = trialsOf(marked).map((trial, at) => {
    const all = readCases(marked, trial, present((compilations[at] ?? compilations[0])?.model));
    if ("code" in all) {
      found.push(all);
      return [];
    }
    // The values of a set have one type, so one case shows whether they fit.
    const [first = []] = all;
    const choice = { model: models[at]?.name.text, constants: constantsOf(first) };
    const problem = first.length > 0 && compileModel(choice).diagnostics.find(isError);
    if (problem)
      found.push(errors.misplacedMark(trial.name.span, `\`@each\` fails${formatWith(first)}: ${problem.message}`));
    return all;
  });
  const lab = { ...marked, cases };
  if (found.length > 0) return refuse(found);
  if (lab.exercises.length === 0) return refuse([errors.incompleteLab(spec.name.span, "answer")]);
  if (models.length === 0) return refuse([errors.incompleteLab(spec.name.span, "model")]);
  if (!lab.hasSolution) return { lab, diagnostics: [], source };
  const isInProof = ({ kind, name }: Claim): boolean =>
    lab.proofs.some(({ claims }) => kind === "invariant" || claims.includes(name));
  const unchecked = compilations[0]?.model?.claims.filter((claim) => claim.unnamed && !isInProof(claim)) ?? [];
  found.push(...unchecked.map((claim) => errors.uncheckedClaim(claim.span, claim.name)), ...handoutErrors(lab));
  return found.length > 0 ? refuse(found) : { lab, diagnostics: [], source };
}

type Report = (diagnostic: Diagnostic) => void;

/** Returns the lab that the marks of a spec describe, without its cases. */
export function markedLab(spec: Spec, source: Source, read: Lab["read"], report: Report = () => {}): Lab {
  // `@accept` is for `everystep test`.
  const all = marksIn(source.text).filter(({ word }) => word !== "accept");
  const marks = all.flatMap((mark) => {
    const { start } = mark.span;
    const next = start < spec.name.span.start ? undefined : spec.declarations.find(({ span }) => span.end > start);
    const isOfRun = spec.runs?.some(({ span }) => span.end > start && next && span.start < next.span.start);
    const below = isOfRun ? undefined : next;
    const problem = problemOf(mark, below, spec, source);
    if (problem !== undefined) report(problem);
    return problem === undefined ? [{ ...mark, below }] : [];
  });
  const marksOf = (d: Declaration, word: string) => marks.filter((mark) => mark.below === d && mark.word === word);
  const marked = (word: string) => spec.declarations.filter((d) => marksOf(d, word).length > 0);
  const tests = declarationsOf(marked("test"), "macro");
  const hidden = spec.declarations.filter((d) => marksOf(d, "hidden").length + marksOf(d, "test").length > 0);
  const { resolved } = resolveNames(spec, read, source);
  const visible = [
    ...spec.declarations.flatMap((d) => (hidden.includes(d) ? [] : namesOf(d).map(({ text }) => text))),
    ...importedNames({ spec, resolved, hidden }, false).map(({ name }) => name),
  ];
  const exercises = spec.declarations.filter(isAnswerable).flatMap((declaration): Exercise[] => {
    const [mark, second] = marksOf(declaration, "answer");
    if (mark === undefined) return [];
    if (second !== undefined) report(errors.misplacedMark(second.span, "this declaration has `@answer` twice"));
    if (hidden.includes(declaration)) report(errors.misplacedMark(mark.span, "an answer cannot be hidden"));
    const uses = usesOf(mark);
    for (const name of uses ?? []) if (!visible.includes(name)) report(errors.unknownUse(mark.span, name, visible));
    const lines = marksOf(declaration, "start").map(({ rest }) => rest);
    const name = present(answerNamesOf(declaration)[0]);
    return [{ declaration, name, uses, start: lines.length === 0 ? undefined : lines.join("\n") }];
  });
  const hasSolution = !marks.some(({ word }) => word === "handout");
  for (const { word, span, below } of marks) {
    if (word === "start" && marks.length === all.length && !exercises.some(({ declaration }) => declaration === below))
      report(errors.misplacedMark(span, "`@start` needs `@answer` on the same declaration"));
    if (word === "each" && !(below?.kind === "model" ? hidden : tests).some((d) => d === below))
      report(errors.misplacedMark(span, "`@each` needs `@hidden` on its model, or `@test` on its macro"));
    if (word === "prove" && below !== undefined && marksOf(below, "each").length > 0)
      report(errors.misplacedMark(span, "`@prove` and `@each` need a model each", "write `proved … for every N`"));
    if (word === "exact" && !hasSolution) report(errors.misplacedMark(span, "a handout has no solution to compare"));
  }
  const exact = new Set(declarationsOf(marked("exact"), "model").map(({ name }) => name.text));
  const proofs = marks.flatMap(({ word, rest, below }) =>
    word === "prove" && below?.kind === "model" ? proofsOf(below, rest.trim() === WITH_SEARCH) : [],
  );
  const proved = proofs.flatMap(claimsOf);
  for (const { declaration: d, name } of exercises)
    if (hasSolution && d.kind === "progress" && !proved.includes(d.claim.text))
      report(errors.misplacedMark(name.span, "no proof grades this block", "prove its claim in a model with `@prove`"));
  return { source, spec, resolved, read, exercises, hidden, exact, proofs, tests, cases: [], hasSolution };
}

const ANSWERABLE = {
  above: "a definition, macro, procedure, action, process, claim, constant or `progress` block",
  fits: isAnswerable,
};

/** What each mark can stand above. */
const PLACES = new Map<string, { readonly above: string; readonly fits: (d: Declaration) => boolean }>([
  ["answer", ANSWERABLE],
  ["start", ANSWERABLE],
  ["hidden", { above: "a declaration", fits: () => true }],
  ["exact", { above: "a model", fits: ({ kind }) => kind === "model" }],
  ["prove", { above: "a model with `proved`", fits: (d) => d.kind === "model" && proofsOf(d, false).length > 0 }],
  ["each", { above: "a model or a test", fits: ({ kind }) => kind === "model" || kind === "macro" }],
  ["test", { above: "a macro without parameters", fits: (d) => d.kind === "macro" && d.parameters.length === 0 }],
  ["handout", { above: "`spec`", fits: () => false }],
]);

function problemOf(mark: Mark, below: Declaration | undefined, spec: Spec, source: Source): Diagnostic | undefined {
  const { word, rest, span, isDoc } = mark;
  const place = PLACES.get(word);
  if (place === undefined) {
    const known = [...PLACES.keys()].map((each) => `@${each}`);
    return errors.unknownMark(span, word, known);
  }
  if (isDoc) return errors.misplacedMark(span, "a mark begins with two slashes", `write \`// @${word}\``);
  const fits =
    word === "handout"
      ? span.start < spec.name.span.start
      : below && below.span.start > span.start && place.fits(below);
  if (!fits || !isFirstOnLine(source, span.start))
    return errors.misplacedMark(span, `\`@${word}\` needs a line of its own above ${place.above}`);
  if (word === "each" && !EACH.test(rest.trim()))
    return errors.misplacedMark(span, "`@each` needs a constant and a set", "write `@each N in 1..9`");
  if (word === "start" || word === "each" || rest.trim() === "") return undefined;
  if (word === "prove" && rest.trim() === WITH_SEARCH) return undefined;
  if (word === "prove") return errors.misplacedMark(span, `only \`${WITH_SEARCH}\` can follow \`@prove\``);
  if (word !== "answer") return errors.misplacedMark(span, `\`@${word}\` takes no text`, "give each mark a line");
  if (/^uses\s+[^\s,]+(\s*,\s*[^\s,]+)*$/.test(rest.trim())) return undefined;
  return errors.misplacedMark(span, "only a list of names can follow `@answer`", "write `uses a, b` or `uses nothing`");
}

function usesOf({ rest }: Mark): readonly string[] | undefined {
  const [word, ...names] = rest.normalize().match(/[^\s,]+/g) ?? [];
  return word === undefined ? undefined : names.join() === "nothing" ? [] : names;
}

function handoutErrors(lab: Lab): readonly Diagnostic[] {
  const { spec, hidden, exercises, resolved, read } = lab;
  const answers = exercises.map(({ declaration }): Declaration => declaration);
  const imported = importedNames(lab, true);
  const omitted = solutionNarration(lab);
  const named = spec.declarations
    .filter((d) => !hidden.includes(d) && !answers.includes(d))
    .flatMap((d) => usesIn(d, resolved))
    .filter((use) => !omitted.some((span) => isInside(use.span, span)))
    .filter((use) => hidden.includes(declarationOf(use)) || imported.includes(use.symbol));
  if (named.length > 0) return named.map(({ span, symbol }) => errors.hiddenIsUsed(span, symbol.name));
  const compared = declarationsOf(spec.declarations, "model")
    .flatMap((d) => (hidden.includes(d) ? [] : (d.comparison?.model ?? [])))
    .filter(({ text }) => declarationsOf(hidden, "model").some(({ name }) => name.text === text));
  if (compared.length > 0) return compared.map(({ span, text }) => errors.hiddenIsUsed(span, text));
  const problem = compile(handoutOf(lab), read && { read }).diagnostics.find(isError);
  const suspect = exercises.find(({ start }) => start === undefined) ?? exercises[0];
  return problem && suspect ? [errors.brokenHandout(suspect.name.span, problem.message)] : [];
}
