/* The names that the translator changes, and the procedures that each process can reach. */

import { closureOf } from "../../core/base/closure.js";
import { formulaOf, substitute } from "./formulas.js";
import { allStatements, controlOf, type Formula, type Named, type Program, type Routine, Unreadable } from "./tree.js";

/** Finding a free name takes quadratic time in the length of its suffix. */
const MAX_SUFFIX = 1000;

export interface Renaming extends Named {
  /** Such as `Label a of process P`. */
  readonly subject: string;
}

function labelsOf({ body, span }: Routine): Named[] {
  return allStatements(body).flatMap(({ label, spans }) =>
    label ? [{ name: label, span: spans.at(-1) ?? span }] : [],
  );
}

/** The kinds of names, in the order in which they give way. */
const KINDS: readonly (readonly [title: string, declared: (routine: Routine) => readonly Named[]])[] = [
  ["Label", labelsOf],
  ["Procedure", (routine) => (routine.kind === "procedure" ? [routine] : [])],
  ["Process", (routine) => (routine.kind === "process" ? [routine] : [])],
  ["Process variable", ({ kind, variables }) => (kind === "process" ? variables : [])],
  ["Procedure variable", ({ kind, variables }) => (kind === "procedure" ? variables : [])],
  ["Parameter", ({ parameters }) => parameters],
];

/** Returns a new name that begins with the given one. */
export type Fresh = (name: string) => string;

export function freshNames(taken: Iterable<string>): Fresh {
  const used = new Set(taken);
  const counts = new Map<string, number>();
  return (name) => {
    do counts.set(name, (counts.get(name) ?? 0) + 1);
    while (used.has(`${name}_${counts.get(name)}`));
    return `${name}_${counts.get(name)}`;
  };
}

/** Returns the names that the translation defines, or needs from the module Sequences. */
export function reservedNames(program: Program): string[] {
  return [
    ...["vars", "Init", "Next", "Spec"],
    ...(program.procedures.length > 0 ? ["stack", "Head", "Tail"] : []),
    ...(program.threads[0]?.kind === "process" ? ["ProcSet"] : []),
    ...(controlOf(program).canEnd ? ["Terminating", "Termination"] : []),
  ];
}

/** Makes the names of labels, processes and local variables unique: `x`, then `x_`, `x_P`, `x_Pr` and so on. */
export function renameClashes(program: Program, renamesCallGotos = true): Renaming[] {
  const { variables, procedures, threads } = program;
  const routines = [...procedures, ...threads];
  const renamings: Renaming[] = [];
  const uses = new Map<string, number>();
  const use = (name: string, change: number): void => void uses.set(name, (uses.get(name) ?? 0) + change);
  use("pc", 1);
  for (const { name } of [...variables, ...KINDS.flatMap(([, declared]) => routines.flatMap(declared))]) use(name, 1);

  const plans = routines.map((routine) => ({ routine, labels: new Map(), values: new Map(), name: routine.name }));
  for (const [index, [title, declared]] of KINDS.entries()) {
    // Without `pc`, the translation has no labels.
    if (index === (controlOf(program).hasPc ? 0 : 1)) for (const name of reservedNames(program)) use(name, 1);
    const isOwnName = index === 1 || index === 2;
    for (const plan of plans) {
      for (const { name, span } of declared(plan.routine)) {
        const suffix = `_${isOwnName ? "" : plan.routine.name}`;
        let unique = name;
        use(name, -1);
        while (uses.get(unique)) unique += suffix[unique.length - name.length] ?? index + 1;
        use(unique, 1);
        if (unique === name) continue;
        if (unique.length > name.length + MAX_SUFFIX) throw new Unreadable();
        const owner = isOwnName || plan.routine.kind === "main" ? "" : ` of ${plan.routine.kind} ${plan.routine.name}`;
        renamings.push({ subject: `${title} ${name}${owner}`, name: unique, span });
        if (isOwnName) plan.name = unique;
        else if (index === 0) plan.labels.set(name, unique);
        else plan.values.set(name, formulaOf(unique));
      }
    }
  }
  for (const { routine, labels, values, name } of plans) {
    rename(routine, labels, values);
    for (const each of renamesCallGotos ? allStatements(routine.body) : [])
      if (each.kind === "callGoto") Object.assign(each, { detail: labels.get(each.detail) ?? each.detail });
    if (routine.kind === "procedure" && name !== routine.name) renameCalls(routines, routine.name, name);
    routine.name = name;
  }
  return renamings;
}

function renameCalls(routines: readonly Routine[], old: string, name: string): void {
  for (const { body, mentions } of routines) {
    mentions.calls = mentions.calls.map((each) => (each === old ? name : each));
    for (const each of allStatements(body)) if (each.kind.startsWith("call") && each.name === old) each.name = name;
  }
}

function rename(routine: Routine, labels: ReadonlyMap<string, string>, values: ReadonlyMap<string, Formula>): void {
  const label = (name: string): string => labels.get(name) ?? name;
  const variable = (name: string): string => values.get(name)?.[0]?.[0]?.text ?? name;
  const formula = (old: Formula): Formula => (values.size === 0 ? old : substitute(old, values));
  for (const each of [...routine.parameters, ...routine.variables]) {
    each.name = variable(each.name);
    each.value = formula(each.value);
  }
  for (const list of [routine.mentions.plusLabels, routine.mentions.minusLabels]) {
    for (const [index, name] of list.entries()) list[index] = label(name);
  }
  for (const each of allStatements(routine.body)) {
    each.label = label(each.label);
    if (each.kind === "goto") each.name = label(each.name);
    each.formulas = each.formulas.map(formula);
    each.assignments = each.assignments.map(({ name, span, path, value }) => ({
      span,
      name: variable(name),
      path: formula(path),
      value: formula(value),
    }));
  }
}

/** Adds the procedures that are called indirectly. The translator does so only if there are processes. */
export function closeCalls({ procedures, threads }: Program): void {
  if (threads[0]?.kind === "main") return;
  const direct = new Map(procedures.map(({ name, mentions }) => [name, mentions.calls]));
  for (const { mentions } of procedures) {
    const reached = closureOf(mentions.calls, (name) => direct.get(name));
    mentions.calls = [...direct.keys()].filter((name) => reached.has(name));
  }
  const closed = new Map(procedures.map(({ name, mentions }) => [name, mentions.calls]));
  for (const { mentions } of threads) {
    mentions.calls = [...new Set([...mentions.calls, ...mentions.calls.flatMap((name) => closed.get(name) ?? [])])];
  }
}
