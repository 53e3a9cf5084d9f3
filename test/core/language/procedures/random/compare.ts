import { deepStrictEqual } from "node:assert";
import { type CheckOptions, type CheckResult, check, compile } from "../../../../../src/index.js";
import { withoutFinerSteps } from "../../../../support/finer-steps.js";
import { seeded } from "../../../../support/mutations.js";
import { randomClaims } from "./claims.js";
import { randomProgram } from "./generator.js";
import { Interpreter } from "./interpreter.js";
import { type Program, programText, type Statement, statementsIn } from "./program.js";
import { type Graph, search } from "./search.js";

const MAX_STATES = 500;

export interface Sample {
  readonly text: string;
  readonly interpreter: Interpreter;
  readonly graph: Graph;
  /** The length of a shortest counterexample for each claim. */
  readonly distances: Readonly<Record<string, number | undefined>>;
}

function statementsOf({ routines }: Program): readonly Statement[] {
  return routines.flatMap(({ body, crash = [] }) => statementsIn([...body, ...crash]));
}

function isUnordered(statement: Statement | undefined): boolean {
  return statement?.kind === "for" && statement.binder.isUnordered === true;
}

/** Draws programs until one calls a procedure, and has neither too few states nor too many. */
export function sampleOf(
  seed: number,
  readsAtCrash = false,
  change = (program: Program) => program,
  loopsOverId = false,
): Sample {
  const random = seeded(seed);
  for (;;) {
    const program = change(randomProgram(random, readsAtCrash, loopsOverId));
    if (loopsOverId && !statementsOf(program).some(isUnordered)) continue;
    const interpreter = new Interpreter(program);
    const graph = search(interpreter, MAX_STATES);
    const hasCalled = [...interpreter.executed].some(({ routine }) => routine.kind === "procedure");
    if (graph === undefined || graph.nodes.length < 12 || !hasCalled) continue;
    if (loopsOverId && ![...interpreter.executed].some(({ statement }) => isUnordered(statement))) continue;
    const claims = randomClaims(random, interpreter, graph);
    const text = programText(program) + claims.map((claim) => `${claim.text}\n`).join("");
    return {
      text,
      interpreter,
      graph,
      distances: Object.fromEntries(claims.map(({ name, distance }) => [name, distance])),
    };
  }
}

/** Throws if Everystep differs from the interpreter. Without `isThorough`, only the reference interpreter runs. */
export async function compare(sample: Sample, isThorough: boolean): Promise<"accepted" | "refused"> {
  const { text, interpreter, graph, distances } = sample;
  const { mayOffend, isSymmetric, readsAtCrash } = interpreter.program;
  const { model, diagnostics } = compile(text);
  const statements = statementsOf(interpreter.program);
  const isWait = (message: string) => statements.some(({ kind }) => message.endsWith(`whose \`${kind}\` waits`));
  const errors = diagnostics.filter(
    ({ severity, code, message }) => severity === "error" && !(mayOffend && code === "E0519") && !isWait(message),
  );
  deepStrictEqual(
    errors.map(({ code, message }) => `${code} ${message}`),
    [],
  );
  if (model === undefined) return "refused";
  deepStrictEqual({ hasBlockedElement: interpreter.hasBlockedElement }, { hasBlockedElement: false });
  // A crash that reads the stack sees the pauses themselves.
  if (!readsAtCrash) compareWithPauses(sample);

  const run = (options: CheckOptions) =>
    check(withoutFinerSteps(model), { continue: true, maxStates: 20 * MAX_STATES, ...options });
  const expected: Sample["distances"] = { ...distances, deadlock: graph.deadlock, error: graph.error };
  for (const engine of isThorough ? (["reference", "generated"] as const) : (["reference"] as const)) {
    const result = await run({ engine, symmetry: false });
    const { states, steps } = result.counts;
    deepStrictEqual(
      { engine, states, steps, ...distancesOf(result) },
      { engine, states: graph.nodes.length, steps: graph.steps, ...expected },
    );
  }
  if (!isThorough) return "accepted";
  if (isSymmetric) deepStrictEqual(distancesOf(await run({})), expected);
  // The other claims read nearly all locals, which leaves nothing to reduce.
  const reduced = distancesOf(await run({ reduce: true, claims: ["I0", "I1", "deadlock"] }));
  const failures = (all: Sample["distances"]) =>
    ["I0", "I1", "deadlock", "error"].filter((name) => all[name] !== undefined);
  deepStrictEqual(failures(reduced), failures(expected));
  return "accepted";
}

/** A call hides no interleaving and no crash: further steps at each entry and return add nothing visible. */
function compareWithPauses({ interpreter, graph }: Sample): void {
  const paused = search(new Interpreter(interpreter.program, true), Infinity);
  deepStrictEqual({ hasError: paused?.error !== undefined }, { hasError: graph.error !== undefined });
  // An error discards its whole step, which is shorter with pauses.
  if (graph.error === undefined) deepStrictEqual(paused?.visible, graph.visible);
}

function distancesOf({ claims, faults }: CheckResult): Sample["distances"] {
  const ofClaims = claims.map(({ kind, name, trace }) => [
    kind === "deadlock" ? kind : name,
    trace && trace.states.length - 1,
  ]);
  const ofErrors = faults.map(({ trace }) => trace.states.length - 1);
  return { ...Object.fromEntries(ofClaims), error: ofErrors.length > 0 ? Math.min(...ofErrors) : undefined };
}
