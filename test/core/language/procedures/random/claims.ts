import { oneOf, type Random } from "../../../../support/mutations.js";
import { type Frame, type Interpreter, loopValue, present, type State } from "./interpreter.js";
import { statementsIn } from "./program.js";
import type { Graph } from "./search.js";

/** A predicate of a state and of the stack of `P(i)`. */
interface Fact {
  readonly text: string;
  isTrue(state: State, stack: readonly Frame[]): boolean;
}

export interface Claim {
  readonly name: string;
  readonly text: string;
  /** The length of a shortest counterexample. */
  readonly distance: number | undefined;
}

/** Each claim denies facts that are drawn from reachable states. Those from several states may hold. */
export function randomClaims(random: Random, code: Interpreter, { nodes }: Graph): readonly Claim[] {
  const membersOf = ({ stacks }: State) => stacks.slice(0, code.program.members);
  const draw = (count: number): Fact[] => {
    const { state } = oneOf(random, nodes);
    const stack = oneOf(random, membersOf(state));
    const values = valuesIn(code, state, stack);
    const path = oneOf(random, pathsOf(code, stack));
    const at: Fact = { text: `P(i) at ${path}`, isTrue: (_, other) => pathsOf(code, other).includes(path) };
    return [...(random(3) > 0 ? [at] : []), ...values.filter(() => random(values.length) < count)];
  };
  const conjunctions = [draw(2), [...draw(1), ...draw(2)], [...draw(2), ...draw(2)], draw(5), draw(Infinity)];
  return conjunctions.map((facts, index) => {
    const isDenied = (state: State) =>
      membersOf(state).some((stack) => facts.every((fact) => fact.isTrue(state, stack)));
    return {
      name: `I${index}`,
      text: `invariant I${index}: forall i in Id: not (${facts.map(({ text }) => text).join(" and ") || "true"})`,
      distance: nodes.find(({ state }) => isDenied(state))?.distance,
    };
  });
}

function valuesIn(code: Interpreter, state: State, stack: readonly Frame[]): readonly Fact[] {
  const same = (text: string, read: (state: State, stack: readonly Frame[]) => number | undefined): Fact => {
    const value = read(state, stack);
    return { text: `${text} == ${value}`, isTrue: (...other) => read(...other) === value };
  };
  const routines = stack.map(({ at }) => code.position(at).routine);
  const locals = routines.flatMap(({ name, blanks }) => Object.keys(blanks).map((local) => `${name}.${local}`));
  const loopNames = routines.flatMap((routine, depth) => {
    const loops = statementsIn([...routine.body, ...(routine.crash ?? [])]).filter(({ kind }) => kind === "for");
    // The blank of a loop name depends on its type, and is never 2 in a loop over V.
    const isOverV = loops.length === 1 && loops.every((s) => s.kind === "for" && s.binder.text.startsWith("j0 in V"));
    if (!isOverV || loopValue(present(stack[depth]), "j0") !== 2) return [];
    return same(depth === 0 ? "P(i).j0" : `P(i).${routine.name}.j0`, (_, other) => {
      const frame = other.find(({ at }) => code.position(at).routine === routine);
      return frame && loopValue(frame, "j0");
    });
  });
  return [
    ...["g", "h", "a[0]", "a[1]", "a[2]"].map((name) => same(name, ({ globals }) => globals[name])),
    ...["x", "y", "b[1]", ...locals].map((path) => same(`P(i).${path}`, (_, other) => code.member(path, other))),
    ...loopNames,
  ];
}

/** Returns paths for which `at` is true. A path that is listed for one stack is listed for each that it describes. */
function pathsOf(code: Interpreter, stack: readonly Frame[]): readonly string[] {
  const paths: string[] = [];
  // The paths that end at the current frame.
  let prefixes = [""];
  for (const { at } of stack) {
    const { statement, previous, routine } = code.position(at);
    if (statement?.kind === "label") return [...paths, ...prefixes.map((prefix) => prefix + statement.name)];
    if (statement?.kind !== "call") break;
    const { callee } = statement;
    const calls = statementsIn([...routine.body, ...(routine.crash ?? [])]).filter(
      (s) => s.kind === "call" && s.callee === callee,
    );
    const direct = [`${callee.name}[${calls.indexOf(statement) + 1}]`];
    if (previous?.statement?.kind === "label") direct.push(`${previous.statement.name}.${callee.name}`);
    const toCallee = [
      callee.name,
      ...paths.map((path) => `${path}.${callee.name}`),
      ...prefixes.flatMap((prefix) => direct.map((name) => prefix + name)),
    ];
    paths.push(...toCallee);
    prefixes = toCallee.map((path) => `${path}.`);
  }
  return ["done"];
}
