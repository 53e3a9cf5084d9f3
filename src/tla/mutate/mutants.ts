/*
 * The mutants of a TLA+ model: a guard is dropped, a comparison or a bound is shifted, or an update is left out. The
 * resolved model says which definitions to change, and their syntax trees say how.
 */
import type { Mutant } from "../../core/base/mutant.js";
import { isOverlapping, Source } from "../../core/base/source.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { Spec, SpecInput } from "../core.js";
import type { TlaModel } from "../engine/model.js";
import type { TextFile } from "../modules/index.js";
import { flagsOfTranslation } from "../pluscal/algorithm.js";
import { findMarkers } from "../pluscal/markers.js";
import type { PlusCalOptions } from "../pluscal/options.js";
import { readProgram } from "../pluscal/read.js";
import type { Module, Unit } from "../syntax/ast.js";
import { parseModules } from "../syntax/parse.js";
import { algorithmMutants, definitionsOf, type Group } from "./algorithm-mutants.js";
import { Edits } from "./edits.js";
import { type Context, expressionMutants } from "./expression-mutants.js";
import { bodiesOf, operatorOf } from "./subexpressions.js";
import { hasAssertions, type Target, type Targets, targetsOf } from "./targets.js";

/** The texts of a model, as plain data from which another process compiles its mutants. */
export interface TlaOriginal {
  readonly input: SpecInput;
  /** The files whose algorithm is changed and translated again, with the flags for that. */
  readonly algorithms: ReadonlyMap<string, PlusCalOptions>;
}

export interface TlaMutants {
  readonly original: TlaOriginal;
  /** File by file, in the order of the text. */
  readonly mutants: readonly Mutant[];
  /** The definitions that have no mutants, because they also say what is checked. */
  readonly shared: readonly string[];
  readonly hasAssertions: boolean;
}

/** @param claims the names of the selected claims. Default: all */
export function mutantsOfTla(model: Outline, claims?: readonly string[]): TlaMutants {
  const { spec, constants } = model as TlaModel;
  const { input } = spec;
  const targets = targetsOf(spec, claims);
  const integers = new Set(constants.flatMap(({ name, value }) => (typeof value === "number" ? name : [])));
  const algorithms = new Map<string, PlusCalOptions>();
  const shared = new Set<string>();
  const mutants = [input, ...input.modules].flatMap((file) => {
    const flags = algorithmFlags(file, spec);
    if (flags !== undefined) algorithms.set(file.name, flags);
    const edits = new Edits(new Source(file.name, file.text));
    const groups = groupsIn(flags, targets, { edits, integers, actions: new Map(), assertions: new Set(["Assert"]) });
    for (const group of groups) if (group.isShared && group.mutants.length > 0) shared.add(group.name);
    return distinctMutants(groups, edits);
  });
  const original = { input: { ...input, data: undefined }, algorithms };
  return { original, mutants, shared: [...shared], hasAssertions: hasAssertions(spec) };
}

/** Returns undefined if the file has no algorithm, or if the model needs the translation as it is written. */
function algorithmFlags({ name, text }: TextFile, { input, pluscal }: Spec): PlusCalOptions | undefined {
  const found = input.pluscal === "file" ? undefined : flagsOfTranslation(text);
  if (found === undefined) return undefined;
  const used = pluscal.find(({ file }) => file === name);
  if (used?.checked === "file") return found.guessed && { ...found.flags, ...found.guessed, label: true };
  return { ...found.flags, label: true };
}

function groupsIn(flags: PlusCalOptions | undefined, targets: Targets, context: Context): readonly Group[] {
  const { text } = context.edits.source;
  const markers = flags && findMarkers(text);
  const { start, end } = markers?.body ?? { start: 0, end: 0 };
  const untranslated = text.slice(0, start) + text.slice(start, end).replace(/./g, " ") + text.slice(end);
  const inModule = ({ name, units, span }: Module): readonly Group[] => {
    const inner = units.filter((unit) => unit.kind === "module");
    const own = targets.get(name.text) ?? new Map();
    const hasAlgorithm = markers !== undefined && isOverlapping(span, markers.keyword);
    const program = hasAlgorithm ? readProgram(text, 0, flags).program : undefined;
    const written = [...units, ...(program ? definitionsOf(program, context.edits) : [])];
    for (const body of bodiesOf(written)) context.edits.recordLists(body);
    return [
      ...written.flatMap((unit) => definitionMutants(unit, own, context)),
      ...(program ? algorithmMutants(program, own, context) : []),
      ...inner.flatMap(inModule),
    ];
  };
  return parseModules(untranslated, 0).modules.flatMap(inModule);
}

function definitionMutants(unit: Unit, targets: ReadonlyMap<string, Target>, context: Context): readonly Group[] {
  if (unit.kind !== "operator" && unit.kind !== "function") return [];
  const name = context.edits.source.slice(unit.name.span);
  const target = targets.get(name);
  // `Procs == 1..N` gives the size of the model.
  const isSize = unit.kind === "operator" && unit.parameters.length === 0 && operatorOf(unit.body) === "..";
  if (target === undefined || isSize) return [];
  const mutants = expressionMutants(unit.body, target.isOfStart ? "start" : "step", { ...context, ...target });
  return [{ ...target, name, mutants }];
}

function distinctMutants(groups: readonly Group[], edits: Edits): readonly Mutant[] {
  const file = edits.source.name;
  const all = groups.flatMap(({ name: within, isShared, isOfStart, mutants }) =>
    isShared ? [] : mutants.map((mutant) => ({ ...edits.keepColumns(mutant), file, within, isOfStart })),
  );
  const changing = all.filter(({ span, replacement }) => edits.source.slice(span) !== replacement);
  const byEdit = new Map(changing.map((each) => [`${each.span.start} ${each.span.end} ${each.replacement}`, each]));
  return [...byEdit.values()].sort((a, b) => a.focus.start - b.focus.start);
}
