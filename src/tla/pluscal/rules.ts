/* The rules for names, jumps and assignments, on a tree that has all its labels. */
import type { Diagnostic } from "../../core/base/diagnostic.js";
import type { Span } from "../../core/base/source.js";
import { localsOf } from "./declarations.js";
import { assignedTwice, declaredTwice, misplaced, placeOf, unknownName, wrongArgumentCount } from "./errors.js";
import { findReentrant } from "./jumps.js";
import { reservedNames } from "./names.js";
import { allStatements, isEndless, labelsOf, type Named, type Program, type Routine, type Statement } from "./tree.js";

type Errors = Generator<Diagnostic, void>;

/** The variables that a step has assigned so far, and where. */
type Assigned = Map<Named, Span>;

export function* findErrors(program: Program): Errors {
  yield* findDuplicates(program);
  const { variables, procedures, threads } = program;
  // A routine may assign the variables of another. Of several with one name, the last of these keeps it.
  const all = byName([
    ...[...threads, ...procedures].flatMap((each) => each.variables),
    ...procedures.flatMap((each) => each.parameters),
    ...variables,
    ...(procedures.length > 0 ? [{ name: "stack", span: program.span }] : []),
  ]);
  const reentrant = findReentrant(procedures);
  for (const routine of [...procedures, ...threads])
    yield* new Rules(program, routine, all, reentrant.has(routine)).check();
}

function byName(items: readonly Named[]): ReadonlyMap<string, Named> {
  return new Map(items.map((item) => [item.name, item]));
}

export function* duplicates(items: readonly Named[], outer: ReadonlyMap<string, Named> = new Map()): Errors {
  const seen = new Map<string, Named>();
  for (const item of items) {
    const other = seen.get(item.name) ?? outer.get(item.name);
    if (other === undefined) seen.set(item.name, item);
    else yield declaredTwice(item, other.span);
  }
}

function* findDuplicates(program: Program): Errors {
  const { variables, procedures, threads } = program;
  const reserved = reservedNames(program);
  for (const each of variables) if (reserved.includes(each.name)) yield declaredTwice(each, undefined);
  const routines = [...procedures, ...threads];
  const all = [...variables, ...routines.flatMap(localsOf)];
  for (const each of [...all, ...procedures])
    if (each.name === "pc" || (each.name === "stack" && procedures.length > 0)) yield declaredTwice(each, undefined);
  yield* duplicates(variables);
  yield* duplicates(threads);
  yield* duplicates(procedures, byName([...all, ...threads]));
  const globals = byName(variables);
  for (const routine of routines) {
    yield* duplicates(localsOf(routine), globals);
    yield* duplicates(labelsOf(routine));
  }
}

class Rules {
  readonly #locals: ReadonlyMap<string, Named>;

  constructor(
    readonly program: Program,
    readonly routine: Routine,
    readonly variables: ReadonlyMap<string, Named>,
    readonly isReentrant: boolean,
  ) {
    this.#locals = byName(localsOf(routine));
  }

  *check(): Errors {
    const labels = new Set(["Done", ...labelsOf(this.routine).map(({ name }) => name)]);
    for (const each of allStatements(this.routine.body)) yield* this.#jump(each, labels);
    yield* this.#block(this.routine.body, new Map());
  }

  #callee({ name }: Statement): Routine | undefined {
    return this.program.procedures.find((each) => each.name === name);
  }

  /** `pcal.trans` lets `call F(); goto a` leave or enter a procedure, but a process never runs a label of another. */
  #isForeignTarget(label: string): boolean {
    const { procedures, threads } = this.program;
    const routines = this.routine.kind === "procedure" ? [...procedures, ...threads] : procedures;
    return label === "Error" || routines.flatMap(labelsOf).some(({ name }) => name === label);
  }

  *#jump(statement: Statement, labels: ReadonlySet<string>): Errors {
    const { kind, name, nameSpan: span = placeOf(statement), formulas } = statement;
    const { detail, detailSpan = span } = statement;
    const targets = "`goto` takes `Done`, or a label of its own process or procedure";
    if (kind === "goto" && !labels.has(name)) yield unknownName("label", { name, span }, labels, targets);
    if (kind === "callGoto" && !labels.has(detail) && !this.#isForeignTarget(detail))
      yield unknownName("label", { name: detail, span: detailSpan }, labels, targets);
    if (/return/i.test(kind) && this.routine.kind !== "procedure")
      yield misplaced(placeOf(statement), "`return` is only allowed in a procedure", "to stop, write `goto Done`");
    if (!kind.startsWith("call")) return;
    const parameters = this.#callee(statement)?.parameters;
    if (parameters === undefined) {
      const advice = "declare it with `procedure`; a macro is used without `call`";
      yield unknownName("procedure", { name, span }, byName(this.program.procedures).keys(), advice);
    } else if (parameters.length !== formulas.length)
      yield wrongArgumentCount({ name, span }, parameters, formulas.length);
  }

  /** Updates `assigned`. The statements between `while TRUE` and the next label are not translated. */
  *#block(block: readonly Statement[], assigned: Assigned): Errors {
    let isReached = true;
    for (const each of block) {
      if (each.label !== "") assigned.clear();
      else if (!isReached) continue;
      isReached = !isEndless(each);
      yield* this.#assignments(each, assigned);
      yield* this.#frame(each, assigned);
      const branches = each.blocks.map((branch) => ({ branch, after: new Map(assigned) }));
      for (const { branch, after } of branches) {
        yield* this.#block(branch, after);
        if (each.kind !== "while") for (const [variable, span] of after) assigned.set(variable, span);
      }
    }
  }

  *#assignments(statement: Statement, assigned: Assigned): Errors {
    const isPartial = new Map<Named, boolean>();
    for (const { name, span = placeOf(statement), path } of statement.assignments) {
      const variable = this.#locals.get(name) ?? this.variables.get(name);
      if (variable === undefined) {
        yield this.#unknownVariable({ name, span });
        continue;
      }
      const isPart = path.length > 0 || this.#isIndexedBySelf(name);
      const first = assigned.get(variable);
      const hint = isPartial.has(variable)
        ? "`||` can assign several parts of a variable, but the whole only once"
        : "put a label between the two, outside any `with`";
      if (first !== undefined && !(isPart && isPartial.get(variable)))
        yield assignedTwice(statement, { name, span }, first, hint);
      isPartial.set(variable, isPart);
      assigned.set(variable, first ?? span);
    }
  }

  #unknownVariable(target: Named): Diagnostic {
    if (target.name === "pc") return misplaced(target.span, "an algorithm cannot assign to `pc`", "write `goto`");
    const advice = "declare it after `variables`; a constant or a name that `with` binds cannot be assigned";
    return unknownName("variable", target, this.variables.keys(), advice);
  }

  #isIndexedBySelf(name: string): boolean {
    return this.#locals.has(name) && this.program.threads[0]?.kind !== "main" && this.routine.process?.relation !== "=";
  }

  /** Checks the variables that `call` sets and `return` restores. */
  *#frame(statement: Statement, assigned: Assigned): Errors {
    const { kind } = statement;
    const owner = kind === "return" ? this.routine : kind.startsWith("call") ? this.#callee(statement) : undefined;
    if (owner?.kind !== "procedure") return;
    const restored = this.isReentrant ? localsOf(this.routine) : this.routine.variables;
    for (const variable of new Set([...localsOf(owner), ...(kind === "callReturn" ? restored : [])])) {
      const first = assigned.get(variable);
      const hint = "`call` and `return` assign the variables of the procedure: put a label before this statement";
      if (first !== undefined)
        yield assignedTwice(statement, { name: variable.name, span: placeOf(statement) }, first, hint);
    }
  }
}
