/* A random program with claims, and the verdicts that the machine gives them. */
import { oneOf, type Random, seeded } from "../../../support/mutations.js";
import { randomProgram } from "./generator.js";
import { graphOf, type MachineNode, mayRunForEver } from "./graph.js";
import { Machine, present, type State, writersOf } from "./machine.js";
import { type Level, labelText, type Program, programText, statementsIn, statementsOf, type Term } from "./program.js";

const MIN_STATES = 20;
export const MAX_STATES = 300;

interface Claim {
  readonly name: string;
  readonly text: string;
  readonly isViolated: boolean;
}

export interface Sample {
  readonly program: Program;
  /** Its first invariant is `flushed`. */
  readonly text: string;
  readonly nodes: readonly MachineNode[];
  readonly claims: readonly Claim[];
}

/** Excludes a combination of a label, a local and two cells. Each of them is from another state. */
function randomInvariant(random: Random, machine: Machine, nodes: readonly MachineNode[], name: string): Claim {
  const some = () => oneOf(random, nodes).state;
  const { process, index } = oneOf(random, machine.instances);
  const { label } = present(some().threads[index]);
  const { local } = present(some().threads[index]);
  const table = writersOf(machine.program).has("f") ? "f" : "o";
  const [x, entry] = [some().cells.x0, some().cells[`${table}0`]];
  const isExcluded = ({ cells, threads }: State, key: number) => {
    const first = machine.instances.findIndex((each) => each.process === process);
    const thread = present(threads[process.isPair ? first + key : first]);
    return thread.label === label && thread.local === local && cells.x0 === x && cells[table + key] === entry;
  };
  const self = process.isPair ? `${process.name}(p)` : process.name;
  const premise = `${self}.v == ${local} and x == ${x} and ${table}[p] == ${entry}`;
  return {
    name,
    text: `invariant ${name}: forall p in K: ${premise} => ${self} not at ${labelText(process, label)}`,
    isViolated: nodes.some(({ state }) => isExcluded(state, 0) || isExcluded(state, 1)),
  };
}

/**
 * Claims termination, if fairness means the same on both sides. It does not if a choice can wait or stutter. The
 * machine may then try a futile branch for ever, and a fair process may not.
 */
function termination({ processes }: Program, nodes: readonly MachineNode[]): readonly Claim[] {
  const mayChooseInVain = processes
    .flatMap(({ steps }) => steps.map(({ body }) => new Set(statementsIn(body).map(({ kind }) => kind))))
    .some((kinds) => (kinds.has("either") || kinds.has("pick")) && (kinds.has("when") || kinds.has("goto")));
  if (mayChooseInVain || nodes.some(({ event }) => event !== undefined)) return [];
  const ends = processes.map(({ name, isPair }) => `${name}${isPair ? "(p)" : ""} at done`);
  const text = `property Ends: eventually (flushed and forall p in K: ${ends.join(" and ")})`;
  return [{ name: "Ends", text, isViolated: mayRunForEver(nodes) }];
}

/** Such an assertion is no access. The machine counts each one. */
function mayAssertOnlyOwnCells(program: Program): boolean {
  const writers = writersOf(program);
  return program.processes.some((process) => {
    const readsOthers = (term: Term): boolean => {
      if ("left" in term) return readsOthers(term.left) || readsOthers(term.right);
      return term.kind === "read" && (writers.get(term.place.variable) ?? process) !== process;
    };
    return statementsOf(process).some((each) => each.kind === "assert" && !readsOthers(each.value));
  });
}

/** Draws programs until one has neither too few states nor too many. */
export function sampleOf(level: Level, seed: number): Sample {
  const random = seeded(seed);
  for (;;) {
    const program = randomProgram(random, level);
    if (writersOf(program).size === 0 || mayAssertOnlyOwnCells(program)) continue;
    const machine = new Machine(program);
    const nodes = graphOf(machine, MAX_STATES);
    if (nodes === undefined || nodes.length < MIN_STATES) continue;
    const claims = [
      { name: "Flushed", text: "invariant Flushed: flushed", isViolated: nodes.some(({ view }) => /false/.test(view)) },
      ...["A", "B", "C"].map((name) => randomInvariant(random, machine, nodes, name)),
      ...termination(program, nodes),
    ];
    return { program, nodes, claims, text: [programText(program), ...claims.map(({ text }) => text)].join("\n") };
  }
}
