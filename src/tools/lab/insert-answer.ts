import { closureOf } from "../../core/base/closure.js";
import { type Diagnostic, inExcerpt, isError } from "../../core/base/diagnostic.js";
import { isInside, isOverlapping, Source, type Span } from "../../core/base/source.js";
import type { Compilation, Compiler } from "../../core/language/compilation.js";
import { ENABLED_OUTSIDE } from "../../core/language/errors/claims.js";
import { UNKNOWN_NAME } from "../../core/language/errors/names.js";
import { resolveNames } from "../../core/language/names/resolve-names.js";
import type { ResolvedSpec } from "../../core/language/names/symbols.js";
import type { Declaration, MacroDeclaration, Spec } from "../../core/language/syntax/ast.js";
import { parse } from "../../core/language/syntax/parse.js";
import { declarationsOf } from "../../core/language/syntax/visit.js";
import { inferTypes } from "../../core/language/typing/infer-types.js";
import { createTreeCompiler } from "../../features/assembly/steps/compile.js";
import { occurrencesIn } from "../editor/occurrences.js";
import { constantsOf, modelOf } from "./cases.js";
import {
  answerNamesOf,
  declarationOf,
  headingOf,
  isHelper,
  keptDeclarations,
  namesOf,
  type Replacement,
  replaceSpans,
  solutionNarration,
  usesIn,
  wordsIn,
} from "./declarations.js";
import * as errors from "./errors.js";
import { hiddenFiles, withSecretAliases } from "./hidden-imports.js";
import type { Case, Lab } from "./lab.js";
import { markedLab } from "./read-lab.js";
import type { TakenAnswer } from "./take-answer.js";

/** A lab with an answer in the place of its solution. */
export interface AnsweredLab {
  /** The lab itself, with other names where the answer has the same ones. */
  readonly lab: Lab;
  /** Its text with the answer in it. */
  readonly source: Source;
  /** Compiles a model. The errors have their `source`, and show nothing that is hidden. */
  readonly compile: (model: string, values?: Case) => Compilation;
  /** The same for a case of a test. The tests are actions of this model. */
  readonly compileTest: (values: Case) => Compilation;
}

/** A declaration in the answered lab. `from`: where it starts in `TakenAnswer.source`, if the student wrote it. */
interface Piece {
  readonly span: Span;
  readonly from: number | undefined;
  readonly isHidden: boolean;
}

export function insertAnswer(original: Lab, answer: TakenAnswer): AnsweredLab {
  const lab = withoutClashes(edited(original, withSecretAliases(original, answer.source)), answer);
  const { source, pieces } = combine(lab, answer);
  const locate = (found: readonly Diagnostic[]) =>
    locateErrors(withoutHiddenImports(found, lab, answer), source, pieces, answer);
  const refuse = (found: readonly Diagnostic[]): AnsweredLab => {
    const compile = () => ({ model: undefined, models: [], source, diagnostics: locate(found) });
    return { lab, source, compile, compileTest: compile };
  };
  const parsed = parse(source);
  if (parsed.spec === undefined) return refuse(parsed.diagnostics);
  const tests = declarationsOf(parsed.spec.declarations, "macro").filter((d) =>
    lab.tests.some(({ name }) => name.text === d.name.text),
  );
  const declarations = parsed.spec.declarations.filter((d) => d.kind !== "macro" || !tests.includes(d));
  const spec = { ...parsed.spec, declarations, original: lab.spec.declarations };
  const resolved = resolveNames(spec, lab.read, source);
  const isWritten = (d: Declaration) => pieces.some((p) => p.from !== undefined && isOverlapping(p.span, d.span));
  const forbidden = forbiddenUses(lab, resolved.resolved, isWritten);
  if (forbidden.length > 0) return refuse(forbidden);
  const compiler: Compiler = createTreeCompiler(spec, source, lab.read, {
    spec,
    resolved,
    typed: inferTypes(resolved.resolved),
  });
  let tester: Compiler | undefined;
  const located = (each: Compilation): Compilation => ({
    ...each,
    diagnostics: locate(each.diagnostics.filter(isError)),
  });
  return {
    lab,
    source,
    compile: (model, values = []) => located(compiler({ model, constants: constantsOf(values) })),
    compileTest(values) {
      tester ??= createTestCompiler({ ...spec, declarations: withTests(declarations, tests, lab) }, source, lab);
      return located(tester({ model: modelOf(values).name.text }));
    },
  };
}

/** A test may use `enabled`, because no step can ask about a test. The models refuse it in all other steps. */
function createTestCompiler(spec: Spec, source: Source, { read }: Lab): Compiler {
  const found = resolveNames(spec, read, source);
  const resolved = { ...found, diagnostics: found.diagnostics.filter(({ code }) => code !== ENABLED_OUTSIDE) };
  return createTreeCompiler(spec, source, read, { spec, resolved, typed: inferTypes(found.resolved) });
}

/** Adds an action for each test and a model for each case, so that names and types are examined once for all. */
function withTests(declarations: readonly Declaration[], tests: readonly MacroDeclaration[], lab: Lab): Declaration[] {
  const models = lab.cases.flat().map(modelOf);
  return [
    ...declarations,
    ...tests.map((d) => ({ ...d, kind: "action", fairness: "none", parameters: [], says: undefined }) as const),
    ...new Map(models.map((model) => [model.name.text, model])).values(),
  ];
}

/**
 * Renames the lab's hidden names that occur in the answer, and its bound names that the answer declares. So an answer
 * cannot use a hidden name, is free to choose one, and cannot change what a name in the lab means.
 */
function withoutClashes(lab: Lab, { source, written, helpers }: TakenAnswer): Lab {
  const words = new Set([...written, ...helpers].flatMap(({ span }) => wordsIn(source, span)));
  const declared = new Set(helpers.flatMap(namesOf).map(({ text }) => text));
  const hidden = new Set(lab.hidden.flatMap(namesOf).flatMap(({ text }) => (words.has(text) ? [text] : [])));
  if (hidden.size === 0 && declared.size === 0) return lab;
  const occurrences = occurrencesIn(lab.resolved).flatMap(({ span, named }) => {
    const owner = named.kind === "label" ? named.routine.declaration : named.kind === "local" && named.process;
    const isBound = declared.has(named.name) && (named.kind === "binding" || lab.hidden.some((d) => d === owner));
    return isBound || (hidden.has(named.name) && lab.resolved.globals.get(named.name) === named) ? [span] : [];
  });
  const inModels = lab.spec.declarations.flatMap((d) => (d.kind === "model" ? d.constants : []));
  const spans = [...occurrences, ...inModels.flatMap(({ name }) => (hidden.has(name.text) ? [name.span] : []))];
  if (spans.length === 0) return lab;
  const texts = lab.source.text + source.text;
  let suffix = "_";
  while (spans.some((span) => texts.includes(lab.source.slice(span) + suffix))) suffix += "_";
  const ends = [...new Set(spans.map(({ end }) => end))].map((end) => ({ span: { start: end, end }, text: suffix }));
  return edited(lab, ends);
}

function edited(lab: Lab, replacements: readonly Replacement[]): Lab {
  if (replacements.length === 0) return lab;
  const renamed = new Source(lab.source.name, replaceSpans(lab.source.text, replacements));
  const { spec } = parse(renamed);
  return spec === undefined ? lab : { ...markedLab(spec, renamed, lab.read), cases: lab.cases };
}

/** Replaces the solution, drops the hidden helpers that only it uses, and appends the helpers of the answer. */
function combine(lab: Lab, answer: TakenAnswer): { readonly source: Source; readonly pieces: readonly Piece[] } {
  const replaced = new Map(
    lab.exercises.map(({ declaration }, at) => [declaration as Declaration, answer.written[at]]),
  );
  const needed = keptDeclarations(lab);
  const blanks = solutionNarration(lab).map((span) => ({ span, text: lab.source.slice(span).replace(/\S/g, " ") }));
  const given = new Source(lab.source.name, replaceSpans(lab.source.text, blanks));
  const pieces: Piece[] = [];
  let text = "";
  const add = (d: Declaration, from: Source): void => {
    const start = text.length;
    text += from.slice(d.span);
    const isWritten = from === answer.source;
    const span = { start, end: text.length };
    pieces.push({ span, from: isWritten ? d.span.start : undefined, isHidden: lab.hidden.includes(d) });
  };
  let copied = 0;
  for (const d of lab.spec.declarations) {
    text += lab.source.text.slice(copied, d.span.start);
    copied = d.span.end;
    const written = replaced.get(d);
    if (written !== undefined) add(written, answer.source);
    else if (needed.has(d)) add(d, given);
    // A blank line keeps the documentation of a dropped helper from the next declaration.
    else text += "\n";
  }
  for (const helper of answer.helpers) {
    text += "\n\n";
    add(helper, answer.source);
  }
  return { source: new Source(lab.source.name, `${text}\n`), pieces };
}

/** Reports the lab's names that an exercise may not use, in its own text and in all that the student wrote for it. */
function forbiddenUses(lab: Lab, resolved: ResolvedSpec, isWritten: (d: Declaration) => boolean): Diagnostic[] {
  // The state of a process, and whether an action is enabled, are never free to use.
  const isFollowed = (d: Declaration): boolean => isWritten(d) && isHelper(d);
  return lab.exercises.flatMap(({ name, uses }) => {
    if (uses === undefined) return [];
    const roots = resolved.spec.declarations.filter((d) => answerNamesOf(d)[0]?.text === name.text);
    const reached = closureOf(roots, (d) => usesIn(d, resolved).map(declarationOf).filter(isFollowed));
    const forbidden = [...reached]
      .flatMap((d) => usesIn(d, resolved))
      .filter((use) => !uses.includes(use.symbol.name))
      .filter((use) => declarationOf(use).kind !== "type" && !isFollowed(declarationOf(use)));
    return forbidden
      .filter(({ symbol }, at) => forbidden.findIndex((each) => each.symbol === symbol) === at)
      .map(({ span, symbol }) => errors.forbiddenName(span, symbol.name, name.text, uses));
  });
}

/** Removes the text of hidden files from errors, their notes in other files, and hints that an answer cannot follow. */
function withoutHiddenImports(found: readonly Diagnostic[], lab: Lab, answer: TakenAnswer): readonly Diagnostic[] {
  const paths = hiddenFiles(lab);
  const files = lab.resolved.source.others.filter(({ path = "" }) => paths.has(path)).map(({ source }) => source.name);
  const aliases = lab.hidden.flatMap((d) => (d.kind === "import" && d.alias ? [d.alias.text] : []));
  const own = answer.added.find(({ kind }) => kind === "import");
  return found.map(({ hint, ...each }): Diagnostic => {
    if (each.source !== undefined && files.includes(each.source.name))
      return { ...errors.errorInHidden(each.code), source: answer.file };
    const notes = each.notes.filter(({ source }) => source === undefined);
    if (own !== undefined && each.code === UNKNOWN_NAME)
      return { ...each, notes, hint: errors.unreadImport(headingOf(own)) };
    const isUseful = hint !== undefined && !['import "', ...aliases].some((part) => hint.includes(part));
    return { ...each, notes, ...(isUseful && { hint }) };
  });
}

/** Moves errors in the student's declarations into the answer's file, and leaves out those that would show a secret. */
function locateErrors(found: readonly Diagnostic[], source: Source, pieces: readonly Piece[], answer: TakenAnswer) {
  const pieceAt = (at: Span | undefined) => pieces.find(({ span }) => isInside(at, span));
  const located = found.flatMap((each): Diagnostic[] => {
    if (each.source !== undefined) return [each];
    const piece = pieceAt(each.span);
    if (piece?.isHidden) return [];
    const notes = each.notes.filter(({ span }) => !pieceAt(span)?.isHidden);
    if (piece?.from === undefined || each.span === undefined) return [{ ...each, notes, source }];
    const word = source.slice(each.span);
    const added = answer.added.find((d) => namesOf(d)[0]?.text === word);
    const shown = added === undefined ? each : errors.notTaken(each.span, headingOf(added));
    const local = shown === each ? notes.map((n) => (pieceAt(n.span) === piece ? n : { message: n.message })) : [];
    return [inExcerpt({ ...shown, notes: local }, answer.file, piece.span.start - piece.from + answer.offset)];
  });
  return located.length === 0 && found[0] !== undefined ? [errors.errorInHidden(found[0].code)] : located;
}
