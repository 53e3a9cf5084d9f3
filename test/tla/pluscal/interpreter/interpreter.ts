/*
 * Runs PlusCal as section 3 of Lamport's "A PlusCal User's Manual" describes it. Nothing is translated, substituted or
 * renamed: each call has a frame with its own variables, and a macro runs in the scope of its call.
 */
import { present } from "../../../../src/core/base/present.js";
import { bind, evaluate, keyOf, product, type Scope, type Table, type Value } from "./evaluate.js";
import {
  type Algorithm,
  type Binding,
  blocksOf,
  type Expression,
  named,
  type Process,
  type Statement,
} from "./tree.js";

export interface Frame {
  /** Undefined for the body of the process. */
  readonly procedure: string | undefined;
  /** The label at which this frame continues. */
  readonly label: string;
  readonly variables: Table;
}

export interface State {
  readonly globals: Table;
  /** For each instance, its frames. The innermost comes first. */
  readonly stacks: readonly (readonly Frame[])[];
}

export interface Instance {
  readonly process: Process;
  readonly self: number;
}

/** The part of a state that one instance can reach. */
interface Memory {
  readonly globals: Table;
  readonly frame: Frame;
  readonly callers: readonly Frame[];
}

interface Pending {
  readonly statement: Statement;
  readonly scope: Scope;
}

export class FailedAssertion extends Error {}

export function instancesOf({ processes }: Algorithm): Instance[] {
  return processes.flatMap((process) =>
    (process.identifier ? choices(process.identifier, {}, {}) : [0]).map((self) => ({ process, self: Number(self) })),
  );
}

export function initialStates(algorithm: Algorithm): State[] {
  return initialize(algorithm.globals, {}, {}, {}).flatMap((globals) => {
    const stacksOf = ({ process, self }: Instance) =>
      initialize(process.locals, outermostScope(algorithm, self, globals), globals, {}).map((variables) => [
        { procedure: undefined, label: present(process.body[0]?.label), variables },
      ]);
    return product(instancesOf(algorithm).map(stacksOf)).map((stacks) => ({ globals, stacks }));
  });
}

/**
 * Returns the states after a step of the instance with this index.
 *
 * @throws FailedAssertion
 */
export function successors(algorithm: Algorithm, { globals, stacks }: State, index: number): State[] {
  const { process, self } = present(instancesOf(algorithm)[index]);
  const { frame, callers } = split(present(stacks[index]));
  const { body } = frame.procedure === undefined ? process : named(algorithm.procedures, frame.procedure);
  const rest = restFrom(frame.label, body, [{ kind: "skip", label: frame.procedure === undefined ? "Done" : "Error" }]);
  if (rest === undefined) return [];
  const scope = outermostScope(algorithm, self, globals);
  return new Step(algorithm, scope).execute(within(scope, rest), { globals, frame, callers }).map((after) => ({
    globals: after.globals,
    stacks: stacks.with(index, [after.frame, ...after.callers]),
  }));
}

/** Definitions are never expanded (section 3.6), so they read the variables as they are at the start of the step. */
function outermostScope({ definitions }: Algorithm, self: number, globals: Table): Scope {
  let scope = bind({}, ["self"], [self]);
  for (const { name, parameters, body } of definitions)
    scope = { ...scope, [name]: { operator: (values) => evaluate(body, bind(scope, parameters, values), globals) } };
  return scope;
}

function choices({ isChoice, value }: Omit<Binding, "name">, scope: Scope, variables: Table): Value[] {
  const result = evaluate(value, scope, variables);
  return isChoice ? (result as Value[]) : [result];
}

function initialize([first, ...others]: readonly Binding[], scope: Scope, globals: Table, earlier: Table): Table[] {
  if (first === undefined) return [earlier];
  return choices(first, scope, { ...globals, ...earlier }).flatMap((value) =>
    initialize(others, scope, globals, { ...earlier, [first.name]: value }),
  );
}

/** Returns the statement with this label, and all that control passes after it. */
function restFrom(label: string, block: readonly Statement[], after: readonly Statement[]): Statement[] | undefined {
  for (const [at, statement] of block.entries()) {
    const rest = [...block.slice(at), ...after];
    if (statement.label === label) return rest;
    for (const inner of blocksOf(statement)) {
      const found = restFrom(label, inner, statement.kind === "while" ? rest : rest.slice(1));
      if (found !== undefined) return found;
    }
  }
  return undefined;
}

const within = (scope: Scope, block: readonly Statement[]) => block.map((statement) => ({ statement, scope }));
const split = ([frame, ...callers]: readonly Frame[]) => ({ frame: present(frame), callers });
const jump = (memory: Memory, label: string): Memory => ({ ...memory, frame: { ...memory.frame, label } });

/** Returns the name of the assigned variable, and the keys of its component. */
function pathOf(target: Expression, scope: Scope, variables: Table): string[] {
  if (target.kind === "select") return [...pathOf(target.from, scope, variables), keyOf(target.key, scope, variables)];
  if (target.kind !== "name") throw new Error("the target is not a variable");
  const meaning = scope[target.name];
  return meaning && "argument" in meaning ? pathOf(meaning.argument, meaning.scope, variables) : [target.name];
}

function updated(table: Table, [key = "", ...keys]: readonly string[], value: Value): Table {
  return { ...table, [key]: keys.length === 0 ? value : updated(table[key] as Table, keys, value) };
}

function assign(memory: Memory, path: readonly string[], value: Value): Memory {
  const { globals, frame } = memory;
  return present(path[0]) in frame.variables
    ? { ...memory, frame: { ...frame, variables: updated(frame.variables, path, value) } }
    : { ...memory, globals: updated(globals, path, value) };
}

class Step {
  constructor(
    private readonly algorithm: Algorithm,
    private readonly outermost: Scope,
  ) {}

  /** Executes the first statement, and the others up to a label. Returns the result of each enabled branch. */
  execute(pending: readonly Pending[], memory: Memory): Memory[] {
    const [{ statement, scope }, rest] = [present(pending[0]), pending.slice(1)];
    const variables = { ...memory.globals, ...memory.frame.variables };
    const of = (expression: Expression) => evaluate(expression, scope, variables);
    const run = (block: Statement[], inner = scope) => this.#proceed([...within(inner, block), ...rest], memory);
    switch (statement.kind) {
      case "skip":
        return run([]);
      case "assign": {
        let after = memory;
        for (const { target, value } of statement.parts)
          after = assign(after, pathOf(target, scope, variables), of(value));
        return this.#proceed(rest, after);
      }
      case "if":
        return run(of(statement.test) ? statement.yes : statement.no);
      case "either":
        return statement.branches.flatMap((branch) => run(branch));
      case "while":
        return run(of(statement.test) ? [...statement.body, statement] : []);
      case "with": {
        const [first, ...bindings] = statement.bindings;
        if (first === undefined) return run(statement.body);
        return choices(first, scope, variables).flatMap((value) =>
          run([{ kind: "with", bindings, body: statement.body }], bind(scope, [first.name], [value])),
        );
      }
      case "await":
        return of(statement.test) ? run([]) : [];
      case "assert":
        if (!of(statement.test)) throw new FailedAssertion();
        return run([]);
      case "macro": {
        const { parameters, body } = named(this.algorithm.macros, statement.name);
        const passed = statement.arguments.map((argument, at) => [parameters[at], { argument, scope }]);
        return run(body, { ...scope, ...Object.fromEntries(passed) });
      }
      case "goto":
        return [jump(memory, statement.target)];
      case "return":
        return [{ ...memory, ...split(memory.callers) }];
      case "call": {
        const { name, parameters, locals, body } = named(this.algorithm.procedures, statement.name);
        const passed = Object.fromEntries(statement.arguments.map((argument, at) => [parameters[at], of(argument)]));
        // A label, a `goto` or a `return` follows, and decides where the procedure returns to.
        const { globals, frame, callers } = present(run([])[0]);
        return initialize(locals, this.outermost, globals, passed).map((own) => ({
          globals,
          frame: { procedure: name, label: present(body[0]?.label), variables: own },
          callers: [frame, ...callers],
        }));
      }
    }
  }

  #proceed(pending: readonly Pending[], memory: Memory): Memory[] {
    const { label } = present(pending[0]).statement;
    return label === undefined ? this.execute(pending, memory) : [jump(memory, label)];
  }
}
