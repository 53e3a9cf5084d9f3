import { deepStrictEqual, ok } from "node:assert";
import { isDeepStrictEqual } from "node:util";
import { emptiedClaimOf } from "../../../../src/core/contracts/finding.js";
import {
  type CheckOptions,
  type CheckResult,
  type ClaimResult,
  check,
  compile,
  type Datum,
  type Trace,
} from "../../../../src/index.js";
import { Interpreter, present } from "../../../core/language/procedures/random/interpreter.js";
import { withoutFinerSteps } from "../../../support/finer-steps.js";
import { seeded } from "../../../support/mutations.js";
import { randomFamily, type Spec } from "./generator.js";
import { type Edge, graphOf, Histories, type Run, type Verdict } from "./histories.js";
import { armText, claimText, decode, IGNORED } from "./objects.js";
import { ordersOf } from "./orders.js";

interface Oracle {
  readonly histories: Histories;
  readonly verdict: Verdict;
}

export interface Sample {
  readonly spec: Spec;
  /** The spec with other claims in place of those of linearizability, if they are to be compared. */
  readonly twin: string | undefined;
  readonly text: string;
  readonly options: CheckOptions;
  /** One for each claim. */
  readonly oracles: readonly Oracle[];
}

const SAFETY = `invariant Equal: g == h
invariant Busy: a[1] < 2 or (exists i in Id: P(i) not at done)
reachable Ends: forall i in Id: P(i) at done
step invariant Calm: g' == g or crashes < 2
`;
/** These always get a search without the monitor, so only some twins have them. */
const LIVENESS = `property Finishes: eventually (forall i in Id: P(i) at done)
property Drains: c != [] ~> c == []
`;

/** Draws specs until one is small enough, and has a call that returns a result. */
export function sampleOf(seed: number): Sample {
  const random = seeded(seed);
  const options: CheckOptions = {
    engine: random(4) === 0 ? "generated" : "reference",
    symmetry: random(3) > 0,
    reduce: random(3) === 0,
  };
  const draw = randomFamily(random);
  const needsOverlap = random(6) > 0;
  for (;;) {
    const spec = draw();
    if (spec === undefined) continue;
    const code = new Interpreter(spec.program);
    const nodes = graphOf(code);
    if (nodes === undefined) continue;
    const oracles = spec.claims.map((claim) => {
      const histories = new Histories(code, nodes, claim);
      return { histories, verdict: histories.decide() };
    });
    const seen = oracles.flatMap(({ histories }) => [...histories.seen]);
    if (!seen.includes("result") || (needsOverlap && !seen.some((each) => each.startsWith("overlap")))) continue;
    const hasTwin = random(8) === 0 || oracles.some(({ verdict }) => verdict.isCut);
    const others = seed % 3 === 2 ? SAFETY : SAFETY + LIVENESS;
    const twin = hasTwin ? spec.text.replace(/^(process|action) /gm, "fair $&") + others : undefined;
    return { spec, twin, text: (twin ?? spec.text) + spec.claims.map(claimText).join(""), options, oracles };
  }
}

function checkText(text: string, options: CheckOptions): Promise<CheckResult> {
  const { model, diagnostics } = compile(text);
  ok(model, diagnostics.flatMap(({ severity, message }) => (severity === "error" ? message : [])).join("\n"));
  return check(withoutFinerSteps(model), { ...options, continue: true, maxStates: 50_000 });
}

/** Throws if Everystep differs from the oracle. */
export async function compare({ text, twin, options, oracles }: Sample): Promise<void> {
  const result = await checkText(text, options);
  const hasError = result.faults.length > 0;
  if (twin !== undefined && !hasError) compareWithTwin(result, await checkText(twin, options));
  if (oracles.length === 1 || !hasError) {
    for (const oracle of oracles) compareClaim(result, oracle, text);
    return;
  }
  // An error may be that of the other claim.
  for (const oracle of oracles) {
    const { name } = oracle.histories.claim;
    if (oracle.verdict.failure !== undefined) ok(claimOf(result, name).status !== "holds", "a false holds");
    compareClaim(await checkText(text, { ...options, claims: [name] }), oracle, text);
  }
}

function claimOf({ claims }: CheckResult, name: string): ClaimResult {
  return present(claims.find((claim) => claim.name === name));
}

function compareWithTwin(result: CheckResult, twin: CheckResult): void {
  const outline = ({ name, status, trace }: ClaimResult) => [name, status, trace?.variables.map((each) => each.name)];
  deepStrictEqual(
    twin.claims.map(({ name }) => outline(claimOf(result, name))),
    twin.claims.map(outline),
  );
}

function compareClaim(result: CheckResult, oracle: Oracle, text: string): void {
  const { histories, verdict } = oracle;
  const { horizon, failure, isCut, hasError } = verdict;
  const claim = claimOf(result, histories.claim.name);
  if (hasError || horizon === Infinity) deepStrictEqual({ hasError: result.faults.length > 0 }, { hasError });
  if (result.faults.length > 0) return;

  const steps = claim.trace && claim.trace.states.length - 1;
  if (claim.trace) compareHistory(claim, histories);
  if (failure !== undefined) deepStrictEqual({ status: claim.status, steps }, { status: "fails", steps: failure });
  else if (steps !== undefined) ok(steps > horizon, `a failure in ${steps} steps`);
  else if (isCut) deepStrictEqual([claim.status, claim.within], ["holds within", ["pending"]]);
  else if (horizon !== Infinity) ok(claim.status.startsWith("holds"), claim.status);
  else {
    deepStrictEqual(claim.status, "holds");
    compareFindings(result, oracle, text);
  }
}

export function unusedArms({ histories, verdict }: Oracle): readonly string[] {
  const arms = histories.claim.operations.flatMap((operation) => operation.arms.map((arm) => armText(operation, arm)));
  return arms.filter((arm) => !verdict.usedArms.has(arm));
}

function compareFindings({ remarks }: CheckResult, oracle: Oracle, text: string): void {
  const { claim, seen } = oracle.histories;
  const own = remarks.filter((each) => emptiedClaimOf(each) === claim.name);
  const arms = own.flatMap(({ code, span }) => (code === "arm never used" ? text.slice(span.start, span.end) : []));
  deepStrictEqual({ unusedArms: arms }, { unusedArms: unusedArms(oracle) });
  const hasOverlap = own.every(({ code }) => code !== "calls never overlap");
  if (seen.has("overlap") || !seen.has("overlap with an abandoned call"))
    deepStrictEqual({ hasOverlap }, { hasOverlap: seen.has("overlap") });
}

/** Writes a value as `decode` does. */
function textOf(datum: Datum): string {
  if (datum === null || typeof datum !== "object") return String(datum ?? "none");
  if ("seq" in datum) return `[${datum.seq.map(textOf)}]`;
  ok("variant" in datum);
  return datum.variant.replace("Id#", "") + (datum.arguments ? `(${datum.arguments.map(textOf)})` : "");
}

function clientsOf({ program }: Interpreter): readonly string[] {
  const processes = program.routines.filter(({ kind }) => kind === "process");
  return processes.flatMap(({ name, parameters }) =>
    parameters.length === 0 ? `${name}()` : Array.from({ length: program.members }, (_, at) => `${name}(${at + 1})`),
  );
}

/** Returns the runs that have the processes, crashes, labels and shared values of a trace. */
function replay({ states, variables }: Trace, histories: Histories): readonly Run[] {
  const { code } = histories;
  let runs = histories.initial();
  for (const { step, values } of states) {
    if (step === undefined) continue;
    const client = clientsOf(code).indexOf(`${step.name}(${step.arguments.map(textOf)})`);
    const isSame = (edge: Edge): boolean => {
      const { globals, stacks } = edge.to.state;
      const top = stacks[client]?.at(-1);
      const statement = top && code.position(top.at).statement;
      if (edge.client !== client || edge.isCrash !== (step.isCrash ?? false)) return false;
      if (statement?.kind === "label" && statement.name !== step.to?.split(".").at(-1)) return false;
      return variables.every(
        ({ name }, at) => globals[name] === undefined || decode(globals[name]) === textOf(present(values[at])),
      );
    };
    const successors = runs.flatMap((run) => run.node.edges.filter(isSame).map((edge) => histories.after(run, edge)));
    runs = [...new Map(successors.map((run) => [JSON.stringify([run.node.id, run.history]), run])).values()];
  }
  return runs;
}

function compareHistory({ trace, history }: ClaimResult, histories: Histories): void {
  ok(trace && history, "a failure without a history");
  const calls = history.calls.map((call) => ({
    client: `${call.process}(${call.member === undefined ? "" : textOf(call.member)})`,
    call: `${call.procedure}(${call.arguments.map(textOf)})`,
    steps: call.steps,
    status: call.status,
    result: call.result === undefined ? undefined : textOf(call.result),
  }));
  const actual = { calls, possibleResults: history.possibleResults.map(textOf).sort() };
  const failures = replay(trace, histories).filter((run) => ordersOf(histories.claim, run.history).length === 0);
  const expected = failures.map((run) => describeFailure(run, histories));
  deepStrictEqual(actual, expected.find((each) => isDeepStrictEqual(each, actual)) ?? expected[0]);
}

function describeFailure({ history, length }: Run, { code, claim }: Histories): object {
  const last = history.find(({ steps }) => steps.includes(length));
  const free = history.map((call) => (call === last ? { ...call, result: undefined } : call));
  const effects = ordersOf(claim, free).flat();
  const results = effects.flatMap(({ call, result }) => (call.steps === last?.steps ? (result ?? []) : []));
  const calls = history.map((call) => {
    const shown = Object.entries(call.arguments).flatMap(([name, value]) => (name === IGNORED ? [] : decode(value)));
    return {
      client: clientsOf(code)[call.client],
      call: `${call.operation.name}(${shown})`,
      steps: call.steps,
      status: call === last ? "unexplained" : call.status,
      result: call.result === undefined ? undefined : decode(call.result),
    };
  });
  return { calls, possibleResults: [...new Set(results)].map(decode).sort() };
}
