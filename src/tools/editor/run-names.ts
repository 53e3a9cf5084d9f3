import { isInside, type Span } from "../../core/base/source.js";
import { followWrittenPath, proceduresBelow } from "../../core/language/names/label-paths.js";
import type { AnySymbol, ResolvedSpec } from "../../core/language/names/symbols.js";
import type * as ast from "../../core/language/syntax/ast.js";
import { runExpressions } from "../../core/language/syntax/runs.js";
import { allExpressions, declarationsOf, definedOnly } from "../../core/language/syntax/visit.js";
import type { Named, Occurrence, SectionSymbol } from "./occurrences.js";

/* The names of runs that no expression of a spec could have: steps, choices, claims, models and `Node#1`. */

/** A step of a line, with the action, process or channel that it names. */
export interface StepOfRun {
  readonly step: ast.RunStep;
  readonly actor: AnySymbol;
}

export function stepsOfRuns(runs: readonly ast.RunDeclaration[], { globals }: ResolvedSpec): readonly StepOfRun[] {
  const steps = runs.flatMap(({ lines }) => lines).flatMap((line) => ("step" in line ? [line.step] : []));
  return steps.flatMap((step) => {
    // It may follow `lose` or `flush`.
    const actor = globals.get(step.name.text.split(" ").at(-1) ?? "");
    return actor === undefined ? [] : [{ step, actor }];
  });
}

/** Returns the branches of the steps, each with the declaration in which its step begins. */
export function branchesOfRuns(steps: readonly StepOfRun[]) {
  return steps.flatMap(({ step, actor }) => {
    const [start] = actor.kind === "process" && step.from ? followWrittenPath(step.from.text, actor) : [];
    return step.branches.map((name) => ({ owner: start?.node ?? actor, name }));
  });
}

/** Returns the names of models and runs, and the uses of models. */
export function sectionsIn({ spec }: ResolvedSpec, runs: readonly ast.RunDeclaration[]): readonly Occurrence[] {
  const models = declarationsOf(spec.declarations, "model");
  const symbols = [
    ...models.map((declaration): SectionSymbol => ({ kind: "model", name: declaration.name.text, declaration })),
    ...runs.map((declaration): SectionSymbol => ({ kind: "run", name: declaration.name.text, declaration })),
  ];
  const uses = [
    ...models.flatMap(({ base, comparison }) => [base, comparison?.model]),
    ...runs.map((run) => run.model),
  ];
  const modelNamed = (text: string) => symbols.find(({ kind, name }) => kind === "model" && name === text);
  return [
    ...symbols.map((named) => ({ span: named.declaration.name.span, named, isDeclaration: true })),
    ...definedOnly(uses).flatMap(({ text, span }) => useOf(span, modelNamed(text))),
  ];
}

/** `known`: the occurrences that the resolver has found. */
export function namesInRuns(
  runs: readonly ast.RunDeclaration[],
  resolved: ResolvedSpec,
  known: readonly Occurrence[],
): readonly Occurrence[] {
  const { globals, symbolOf, source } = resolved;
  const ofSteps = stepsOfRuns(runs, resolved).flatMap(({ step, actor }) => {
    const { start, end } = step.name.span;
    const span = { start: start + source.slice(step.name.span).search(/\S+$/), end };
    const choices = step.choices.flatMap(({ name }) =>
      useOf(name.span, bindingsOfChoice(name.text, { step, actor }, known)[0]),
    );
    return [...useOf(span, actor), ...choices];
  });
  const claims = runs.flatMap(({ lines }) => lines).flatMap((line) => (line.kind === "fails" ? [line.claim] : []));
  const values = allExpressions(runs.flatMap(runExpressions)).filter((each) => each.kind === "name");
  const others = [...claims, ...values.filter((each) => !symbolOf.has(each))].flatMap(({ text, span }) => {
    const [written = ""] = source.slice(span).split("#");
    return useOf({ start: span.start, end: span.start + written.length }, globals.get(text.replace(/#.*/, "")));
  });
  return [...ofSteps, ...others];
}

/** Returns the bindings that `with` can name. If the step has a label, those at that label hide the others. */
export function bindingsOfChoice(name: string, { step, actor }: StepOfRun, known: readonly Occurrence[]): Named[] {
  if (actor.kind !== "action" && actor.kind !== "process") return [];
  const routines = [actor, ...(actor.kind === "process" ? proceduresBelow(actor) : [])];
  const [start] = actor.kind === "process" && step.from ? followWrittenPath(step.from.text, actor) : [];
  const labels = start?.node.labels ?? [];
  const label = labels.find(({ text }) => text === start?.label)?.span;
  const later = labels.map(({ span }) => span.start).filter((at) => label !== undefined && at > label.start);
  const end = Math.min(...later, start?.node.declaration.span.end ?? 0);
  const near = label === undefined ? [] : bindingsIn([{ start: label.start, end }], name, known);
  const bodies = routines.map(({ declaration }) => declaration.span);
  return near.length > 0 ? near : bindingsIn(bodies, name, known);
}

/** Returns the bindings of a name in some spans, and then those in the macros that these use. */
function bindingsIn(spans: readonly Span[], name: string, known: readonly Occurrence[]): Named[] {
  const bodies = new Set(spans);
  const bindings: Named[] = [];
  for (const body of bodies) {
    const inside = known.filter(({ span }) => isInside(span, body));
    for (const { named, isDeclaration } of inside.sort((one, other) => one.span.start - other.span.start)) {
      if (named.kind === "macro") bodies.add(named.declaration.span);
      else if (isDeclaration && named.name === name) bindings.push(named);
    }
  }
  return bindings;
}

function useOf(span: ast.Name["span"], named: Named | undefined): readonly Occurrence[] {
  return named === undefined ? [] : [{ span, named, isDeclaration: false }];
}
