import { describe, expect, it } from "vitest";
import { accessesOf, namePlace, valueAt, valuesAround } from "../../../../src/check/report/steps/places.js";
import { isMerged, nowOf } from "../../../../src/check/report/steps/ticks.js";
import { present } from "../../../../src/core/base/present.js";
import { isOfMemory } from "../../../../src/core/contracts/memory/buffers.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import type { Trace, TraceState } from "../../../../src/core/contracts/result.js";
import { hasInstants } from "../../../../src/core/language/lower/time/instants.js";
import type { Type } from "../../../../src/core/model/ir.js";
import { entriesOf } from "../../../../src/core/report/untyped-values.js";
import { formatDatum, inLanguage } from "../../../../src/core/report/values.js";
import { createStepper } from "../../../../src/index.js";
import { type Layout, layOut, type Story } from "../../../../src/tools/pictures/space-time/layout.js";
import { storyOf } from "../../../../src/tools/pictures/space-time/space-time-svg.js";
import { engineOf, plainState } from "../../../../src/tools/stepping/engine-of.js";
import { successorsOf } from "../../../support/spec.js";
import { compileWith, TRACED_SPECS, tracesOf } from "../../../support/spec-traces.js";
import { findFlaws, squeeze, textOfRow } from "./inspect-layout.js";
import "../../../check/report/messages/lane-properties.js";

/* What the diagram of any trace shows, on a phone, in the explorer at 1280 × 720, and on a large screen. */

const ROOMS = [
  { width: 390, height: 600 },
  { width: 717, height: 517 },
  { width: 1100, height: 860 },
];

const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

/** Returns the shared variables, by whether the step of a row changes them. */
function compareStates({ variables, states, loop }: Trace, row: number) {
  const [before, after] = [present(states[row - 1]), present(states[row] ?? states[loop?.start ?? -1])];
  const [changed, unchanged]: [string[], string[]] = [[], []];
  for (const [slot, { name, type, role, scope, isLocal, procedure, processes, isStack }] of variables.entries()) {
    if (role !== "variable" || scope || isLocal || procedure || processes || isStack) continue;
    // A loop returns to its start with later instants.
    if (row === states.length && type && hasInstants(type as Type)) continue;
    (isSame(before.values[slot], after.values[slot]) ? unchanged : changed).push(name);
  }
  return { changed, unchanged };
}

function expectWholeRows(trace: Trace, story: Story, layout: Layout): void {
  const steps = [...trace.states.slice(1).map(({ step }) => present(step)), ...[trace.loop?.back ?? []].flat()];
  expect(layout.rows, "a row for each step").toHaveLength(steps.length + 1);
  for (const [event, { kind, says, process, name, isTick }] of steps.entries()) {
    const text = textOfRow(layout, event + 1);
    if (isTick) {
      const ending = `:now=${nowOf(present(trace.states[event])) + 1}`;
      if (isMerged(trace, event + 1)) expect(text, "a tick before another one").toBe("");
      else expect(squeeze(text), "the time").toContain(ending);
      continue;
    }
    const facts = present(story.facts?.[event]);
    const loss = kind === "lose" && trace.states.some(({ step }) => step?.says) ? "is lost on its way to" : undefined;
    expect(squeeze(text), "the sentence").toContain(squeeze(says ?? loss ?? process?.name ?? name));
    const { changed, unchanged } = compareStates(trace, event + 1);
    const labels = story.causality.events[event]?.labels ?? [];
    const isShown = says !== undefined && labels.length > 0;
    const visible = facts.filter((fact) => squeeze(text).includes(squeeze(fact.text)));
    const written = visible.filter(({ kind }) => kind !== "read" && kind !== "race").map((fact) => fact.text);
    // The sentence of a flush is its change.
    if (isOfMemory(steps[event])) written.push(present(says));
    // A broadcast is the change of its sender's set, which these specs call `sent`.
    if (written.some((each) => each.startsWith("broadcasts "))) written.push("sent");
    for (const variable of isShown ? [] : changed)
      expect(written.join(" "), `a change in row ${event + 1}`).toMatch(new RegExp(`(^| )${variable}\\b`));
    for (const { kind, text: change } of visible)
      if (kind === "change" && unchanged.includes(present(change.split(/[[.:]/)[0])))
        expect(change, "no assignment of another step").toMatch(/: stays |unchanged| (waits|changes nothing)$/);
    const arrows = layout.arrows.filter(({ from, to, label }) => [from, to].includes(event) && label.box.width > 0);
    const isDrawn = ({ kind }: (typeof facts)[number]): boolean => {
      if (kind === "race") return arrows.some(({ style }) => style === "read-write");
      if (kind === "change") return isShown;
      return ["send", "receive", "lose"].includes(kind) && arrows.some(({ tone }) => tone !== undefined);
    };
    expect(facts.filter((fact) => !visible.includes(fact) && !isDrawn(fact))).toEqual([]);
    const beside = squeeze(text + layout.events[event]?.text.lines.join(""));
    for (const label of [...labels, story.marks?.[event] ?? ""])
      expect(beside.toLowerCase()).toContain(squeeze(label).toLowerCase());
  }
}

function listRequiredArrows({ arrows }: Layout): readonly string[] {
  return arrows.flatMap(({ style, from, to }) => (style.startsWith("write") ? [] : `${style} ${from} ${to}`));
}

function listRaces({ causality }: Story): readonly string[] {
  return causality.arrows.flatMap(({ access, from, to }) => (access === "read-write" ? `${from} → ${to}` : []));
}

/** Expects each `p = v` of a text to be within what the step of a row has recorded, with the value before the step. */
function expectCertainReads(trace: Trace, row: number, text: string): void {
  const step = present(trace.states[row]?.step ?? trace.loop?.back);
  const [before] = valuesAround(trace, row);
  // The read in `n := n + 1` is recorded as its write.
  const certain = accessesOf(trace, step).filter(({ isAssumed }) => !isAssumed);
  const places = certain.flatMap((access) => {
    // The read of a whole map includes the keys that it lacks, and that an earlier or later state has.
    const entries = trace.states.flatMap(({ values }) => entriesOf(valueAt(values, access) ?? null));
    const keys = new Map(entries.map(([key]) => [JSON.stringify(key), key]));
    const parts = [...keys.values()].map((key) => ({
      slot: access.slot,
      keys: [...access.keys, key],
      seen: undefined,
    }));
    return [access, ...parts.filter((part) => valueAt(before, part) !== undefined)];
  });
  const reads = places.map((place) => {
    const value = place.seen === undefined ? valueAt(before, place) : place.seen;
    return `${namePlace(trace, step, place).place} = ${formatDatum(value ?? null)}`;
  });
  const longestFirst = reads.toSorted((one, other) => other.length - one.length);
  const rest = longestFirst.reduce((left, read) => left.replaceAll(` ${read}`, ""), text);
  expect(rest, `row ${row} has read ${reads.join(", ")}`).not.toContain(" = ");
}

const STRANGER = "\nchannel gossip_ of bool max 1\nprocess Stranger_ { tell: send true to gossip_ }\n";

/** Takes the steps of a trace in a spec that has one more process, and then lets that send its message. */
function withStranger(trace: Trace, model: Outline): Story {
  const [engine, stepper] = [engineOf(model), createStepper(model)];
  const slots = engine.variables.map(({ name }) => trace.variables.findIndex((each) => each.name === name));
  const initial = present(stepper.initialStates(1)[0]);
  const extend = ({ values }: TraceState) =>
    initial.values.map((first, slot) => (slots[slot] === -1 ? first : (values[present(slots[slot])] ?? null)));
  let state = engine.stateOf(extend(present(trace.states[0])));
  const states: TraceState[] = [{ ...plainState(engine, state), step: undefined }];
  const identify = ({ step }: Pick<TraceState, "step">) => [
    step?.name,
    step?.arguments,
    step?.bindings,
    step?.branches,
  ];
  for (const wanted of [...trace.states.slice(1), undefined]) {
    const values = wanted && extend(wanted);
    const successors = successorsOf(engine, state);
    const branch = successors.findLastIndex(({ state: next }, at) => {
      if (wanted === undefined) return engine.describeStep(state, at).name === "Stranger_";
      if (next === undefined || !isSame(engine.values(next), values)) return false;
      return isSame(identify({ step: engine.describeStep(state, at) }), identify(wanted));
    });
    const step = engine.describeStep(state, branch);
    state = present(successors[branch]?.state);
    states.push({ ...plainState(engine, state), step });
  }
  return storyOf({ variables: engine.variables, states }, model, {});
}

describe.each(TRACED_SPECS)("the diagrams of %s", (file) => {
  it("have all facts of each step in its own row, and are legible, in any room", async () => {
    for (const { trace, model, violated } of await tracesOf(file)) {
      const story = storyOf(trace, model, { violated });
      const layouts = ROOMS.map((room) => layOut(story, room));
      for (const [at, layout] of layouts.entries()) {
        expectWholeRows(trace, story, layout);
        expect(listRequiredArrows(layout)).toEqual(listRequiredArrows(present(layouts.at(-1))));
        expect(findFlaws(story, layout)).toEqual([]);
        if (layout.columns.length <= 7) expect(layout.width).toBeLessThanOrEqual(present(ROOMS[at]).width);
      }
    }
  });

  it("show only certain reads, with the value before the step", async () => {
    for (const { trace, model } of await tracesOf(file)) {
      const { facts = [], causality } = storyOf(trace, model, {});
      expect(facts).toHaveLength(causality.events.length);
      inLanguage(trace.language, () => {
        for (const [event, own] of facts.entries())
          for (const { kind, text } of own) if (kind === "read") expectCertainReads(trace, event + 1, text);
        for (const { access, from, to, label = "" } of causality.arrows) {
          if (access === "read-write") expectCertainReads(trace, present(from) + 1, label);
          if (access === "write-read") expectCertainReads(trace, present(to) + 1, label);
        }
      });
    }
  });

  if (file.endsWith(".steps"))
    it("keep their races beside the message of an unrelated process", async () => {
      let extended: Outline | undefined;
      for (const { trace, model } of await tracesOf(file)) {
        // Weak memory refuses channels, and one more process renames the hidden variables of split steps and
        // of `within`.
        if (model.memory !== undefined || trace.variables.some(({ name }) => name.startsWith("waited#"))) continue;
        const races = listRaces(storyOf({ ...trace, loop: undefined }, model, {}));
        if (races.length === 0) continue;
        extended ??= present(compileWith(file, model, STRANGER));
        expect(listRaces(withStranger(trace, extended))).toEqual(expect.arrayContaining([...races]));
      }
    });
});

it.each([
  ["queue-bug", "step 8 read jobs[1] before this write"],
  ["queue-bug", "jobs[1].status: succeeded → queued"],
  ["rollout", "step 5 read registry before this write"],
  ["cache", "step 2 read db before this write"],
  ["payments", "lookup → charge reads keys = {}"],
  ["pool", "calls audit()"],
])("the diagram of %s has the cause: %s", async (name, cause) => {
  const { trace, model, violated } = present((await tracesOf(`test/tools/pictures/unfamiliar/${name}.steps`))[1]);
  const layout = layOut(storyOf(trace, model, { violated }), { width: 717 }, "narrow");
  expect(layout.rows.map((_, row) => textOfRow(layout, row)).join("\n")).toContain(cause);
});
