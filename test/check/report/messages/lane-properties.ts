import { describe, expect, it } from "vitest";
import { isKindField } from "../../../../src/check/report/messages/message-fields.js";
import { drawSpaceTime, laneFinder } from "../../../../src/check/report/messages/space-time-diagram.js";
import { laneOf } from "../../../../src/check/report/messages/step-lane.js";
import { present } from "../../../../src/core/base/present.js";
import { endNamedBy } from "../../../../src/core/base/words.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import type { Trace, TraceState } from "../../../../src/core/contracts/result.js";
import { isEqual } from "../../../../src/core/report/plain-data.js";
import { inLanguage } from "../../../../src/core/report/values.js";
import { causality, compile, createStepper, formatTrace } from "../../../../src/index.js";
import { engineOf } from "../../../../src/tools/stepping/engine-of.js";
import { isSameStep } from "../../../../src/tools/stepping/step-effects.js";
import { readerFor, textOf } from "../../../support/models.js";
import { successorsOf } from "../../../support/spec.js";
import { type SpecTrace, TRACED_SPECS, tracesOf } from "../../../support/spec-traces.js";

/* test/tools/pictures/space-time/properties.slow.test.ts runs these tests, so that the traces are made only once. */

const LANGUAGE = textOf("grammar/everystep.ohm") + textOf("src/core/language/names/builtin-names.ts");
/** The grammar reads the word of `within ticks` as the name of a constraint. */
const RESERVED = new Set(LANGUAGE.match(/(?<=")\w+(?=")|(?<=^ +)\w+(?=: )/gm)).add("ticks");

/** Replaces each identifier by its letters in reverse, between two others. File names stay. */
function rename(text: string): string {
  return text.replace(/"[^"\n]*\.steps"|\b[A-Za-z]\w*/g, (word) => {
    if (word.startsWith('"') || RESERVED.has(word) || isKindField(word) || endNamedBy(word)) return word;
    return `${/^[A-Z]/.test(word) ? "Q" : "q"}${[...word].reverse().join("")}z`;
  });
}

function compileChanged(file: string, { chosen }: Outline, change: (text: string) => string) {
  const read = (path: string): string => change(readerFor(file)(path));
  return compile(change(textOf(file)), { name: file, read, model: chosen && change(chosen.name) });
}

const branchLists = new Map<SpecTrace, ReturnType<typeof listBranches>>();

/** Returns for each step its index among the branches out of its state, and their number. */
function listBranches({ model, trace }: SpecTrace) {
  const engine = engineOf(model);
  return trace.states.slice(1).map(({ values, step }, at) => {
    const state = engine.stateOf(present(trace.states[at]).values);
    const all = successorsOf(engine, state);
    const same = all.flatMap((next, index) => (next.state && isEqual(engine.values(next.state), values) ? index : []));
    const branch = same.find(
      (index) => same.length === 1 || isSameStep(engine.describeStep(state, index), present(step)),
    );
    return { branch: present(branch), total: all.length };
  });
}

/** Takes the branches of a trace in another model. Undefined if a state has other branches there. */
function follow(traced: SpecTrace, other: Outline): Trace | undefined {
  const { model, trace } = traced;
  const [engine, twin] = [engineOf(model), engineOf(other)];
  let count = 0;
  const isOther = (state: unknown) => ++count > 0 && !isEqual(engine.values(state), trace.states[0]?.values);
  engine.system.initial({ state: isOther, fault: () => true });
  const start = createStepper(other).initialStates(count)[count - 1];
  if (start === undefined) return undefined;
  const states: TraceState[] = [{ ...start, step: undefined }];
  for (const { branch, total } of branchLists.getOrInsertComputed(traced, listBranches)) {
    const state = twin.stateOf(present(states.at(-1)).values);
    const found = successorsOf(twin, state);
    const next = found[branch]?.state;
    if (next === undefined || found.length !== total) return undefined;
    states.push({ values: twin.values(next), shows: [], step: twin.describeStep(state, branch) });
  }
  return { variables: twin.variables, states };
}

/** Returns the lane and the arrows of each step. Lanes are numbered as they appear. */
function shapeOf({ variables, states }: Trace) {
  const { steps } = drawSpaceTime({ variables, states });
  const seen = new Map<string | undefined, number>();
  const numberOf = (name: string | undefined) => seen.getOrInsert(name, seen.size);
  const lanes = steps.map((step) => numberOf(step?.actor));
  const arrows = steps.map((step) =>
    step?.arrows.map(({ kind, from, to, sent }) => [kind, numberOf(from), numberOf(to), sent]),
  );
  return { lanes, arrows };
}

describe.each(TRACED_SPECS)("%s", (file) => {
  it("has the same participants in the terminal, the diagram and the list of steps", async () => {
    for (const { model, trace: whole } of await tracesOf(file)) {
      const trace = { ...whole, loop: undefined };
      const { columns, events } = causality(trace, model);
      const taken = events.filter(({ isLoss, state }) => !isLoss && !trace.states[state]?.step?.isTick);
      const expected = taken.map(({ column }) => columns[column]);
      const lines = formatTrace(trace, { lanes: true, full: true }).split("\n");
      const lanes = [...present(lines.find((line) => /^ +0 /.test(line))).matchAll(/│/g)].map(({ index }) => index);
      const dots = lines.map((line) => line.search(/[●╳]/)).filter((at) => at >= 0);
      const steps = taken.map(({ state }) => present(trace.states[state]?.step));
      inLanguage(trace.language, () => {
        const { participants, aliases } = drawSpaceTime(trace);
        expect(dots.map((at) => participants[lanes.indexOf(at)])).toEqual(expected);
        // The explorer colours its lists of steps by this function.
        expect(steps.map(laneFinder(trace))).toEqual(expected);
        // Only the trace shows which actions are one party.
        expect(steps.map(laneOf).map((lane) => aliases.get(lane) ?? lane)).toEqual(expected);
      });
    }
  });

  // Without actions and collections, a spec has only the lanes of its processes, and no messages.
  if (file.endsWith(".tla") || !/\b(action|channel|set of|seq of)\b/.test(textOf(file))) return;
  it("keeps its lanes and arrows if its identifiers mean nothing", async () => {
    const traces = await tracesOf(file);
    const { model, diagnostics } = compileChanged(file, present(traces[0]).model, rename);
    expect(diagnostics.filter(({ severity }) => severity === "error").map(({ message }) => message)).toEqual([]);
    // A counterexample to induction does not begin in an initial state.
    const isRun = ({ model: { claims }, violated }: SpecTrace) =>
      !claims.some(({ name, kind }) => name === violated && kind === "inductive invariant");
    for (const each of traces.filter(isRun))
      expect(shapeOf(present(follow(each, present(model))))).toEqual(shapeOf(each.trace));
  });
});

it("keeps each step in its lane if a range of identifiers moves from 1..2 to 11..12", async () => {
  const moved = new Set<string>();
  for (const file of TRACED_SPECS.filter((each) => /\baction \w+\(/.test(textOf(each)))) {
    const traces = await tracesOf(file);
    for (const [line, name, high] of textOf(file).matchAll(/^type (\w+) = 1\.\.(\w+)/gm)) {
      if (!new RegExp(`(action|process) \\w+\\(\\w+ in ${name}\\b`).test(textOf(file))) continue;
      const move = (text: string): string => text.replace(line, `type ${name} = 11..10 + ${high}`);
      const { model } = compileChanged(file, present(traces[0]).model, move);
      for (const each of traces) {
        // A spec that computes with these numbers has errors now, or other branches.
        const twin = model && follow(each, model);
        if (twin === undefined) continue;
        expect(shapeOf(twin).lanes, `${name} of ${file}`).toEqual(shapeOf(each.trace).lanes);
        moved.add(`${each.model.name}.${name}`);
      }
    }
  }
  expect([...moved]).toEqual(expect.arrayContaining(["Payments.OrderId", "Payments.ServerId"]));
  expect(moved.size).toBeGreaterThan(21);
});
