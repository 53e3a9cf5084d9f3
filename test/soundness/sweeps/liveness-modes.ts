import { expect } from "vitest";
import { enabledIn } from "../../../src/check/liveness/fairness.js";
import { present } from "../../../src/core/base/present.js";
import type { Datum } from "../../../src/core/contracts/datum.js";
import { type Random, seeded } from "../../support/mutations.js";
import { type checkAndKeepGraph, confirmedStatus } from "./liveness-checks.js";
import { closureOf, type Group, range, type Step, type System, verdictOf } from "./liveness-oracle.js";
import { preferring } from "./liveness-systems.js";

/*
 * Puts many small systems into one spec. The first variable, `g`, selects a *mode*, and never changes. A mode has one
 * declaration of fairness, one claim, and a graph over the second variable, `x`, in 0..3. The action A(i), for i in
 * 0..1, has a left and a right branch: the actors 2i and 2i + 1.
 */

export const NO_TARGET = 4;

export type StepFilter = (step: Step) => boolean;

export interface Construct {
  readonly text: string;
  readonly groups: readonly StepFilter[];
  /** A further temporal conjunct of the spec. */
  readonly assumption?: string;
  /** Steps of all groups that the spec need not allow. */
  readonly foreign?: readonly Step[];
  /** The number of actors, if there is no A(1). */
  readonly actors?: 2;
}

export interface Declaration extends Construct {
  readonly strength: Group["strength"];
}

export interface Mode {
  /** An index into the declarations: `g` modulo their number. */
  readonly declaration: number;
  /** By 4x + actor: the next value of x. */
  readonly targets: readonly number[];
  readonly system: System;
  readonly claim: string;
  /** The claim, under the assumption of the spec. */
  readonly meaning: string;
}

export const ofActors =
  (...actors: number[]): StepFilter =>
  (step) =>
    actors.includes(step.actor);

/** The first of these is weak, the second strong, and so on. */
export function declarationsOf(constructs: readonly Construct[]): Declaration[] {
  return constructs.map((construct, at) => ({ ...construct, strength: at % 2 === 0 ? "weak" : "strong" }));
}

/** The values of x for which each atom is true. */
export const STATE_ATOMS: Readonly<Record<string, readonly number[]>> = { p: [1, 2], q: [2, 3], r: [0, 2], s: [0, 1] };

function systemOf(targets: readonly number[], { groups, strength, foreign = [], actors }: Declaration): System {
  const steps = targets
    .map((to, at) => ({ from: at >> 2, to, actor: at % 4 }))
    .filter(({ from, to, actor }) => to !== NO_TARGET && to !== from && actor < (actors ?? 4));
  const groupWith = (own: readonly Step[]): Group => ({
    strength,
    isEnabled: (state) => own.some(({ from }) => from === state),
    isTaken: (step) => own.some(({ from, to }) => from === step.from && to === step.to),
  });
  const first = groupWith(steps.filter(ofActors(0, 1)));
  const stepAtoms: Readonly<Record<string, StepFilter>> = {
    a: ({ from, to }) => to !== from + 1,
    b: ({ to }) => to === 2,
    t: first.isTaken,
    u: (step) => first.isTaken(step) && step.to > step.from,
    tAbstract: ({ from, to }) => from < 2 && to === 2,
  };
  return {
    states: 4,
    initial: [0],
    steps,
    groups: groups.map((isOwn) => groupWith([...steps.filter(isOwn), ...foreign])),
    isOpen: () => false,
    isTrue: (atom, state, step) => {
      if (atom === "sEnabled") return first.isEnabled(state);
      return STATE_ATOMS[atom]?.includes(state) ?? (step !== undefined && present(stepAtoms[atom])(step));
    },
  };
}

/** Draws a few graphs, and prefers one with all states and the wanted verdict. */
function drawMode(random: Random, declaration: Declaration, meaning: string, shouldHold: boolean) {
  const draw = () => {
    const targets = range(16).map(() => Math.min(random(6), NO_TARGET));
    return { targets, system: systemOf(targets, declaration) };
  };
  return preferring(
    13,
    draw,
    ({ system }) => closureOf([0], system.steps).size === 4 && (verdictOf(system, meaning) === "holds") === shouldHold,
  );
}

export function drawModes(declarations: readonly Declaration[], claims: readonly string[]): Mode[] {
  const random = seeded(1);
  return claims.map((claim, g) => {
    const declaration = g % declarations.length;
    const declared = present(declarations[declaration]);
    const meaning = declared.assumption === undefined ? claim : `(${declared.assumption}) => ${claim}`;
    return { declaration, claim, meaning, ...drawMode(random, declared, meaning, g % 3 !== 0) };
  });
}

/** Applies the constraint that x is not 3 if g is odd. */
export function constrained(modes: readonly Mode[]): Mode[] {
  return modes.map((mode, g) => ({ ...mode, system: { ...mode.system, isOpen: (x) => g % 2 === 1 && x === 3 } }));
}

type Checked = Awaited<ReturnType<typeof checkAndKeepGraph>>;

/** Compares the claims `P0`, `P1` and so on. `statuses` replaces verdicts of the oracle. */
export function expectVerdicts(
  { result }: Checked,
  modes: readonly Mode[],
  statuses: Readonly<Record<string, string>>,
): void {
  const actual = modes.map(({ system, meaning }, g) => {
    const stateOf = ([mode, x]: readonly Datum[]): number => (mode === g ? Number(x) : -1);
    return [
      g,
      meaning,
      confirmedStatus(present(result.claims.find(({ name }) => name === `P${g}`)), system, meaning, stateOf),
    ];
  });
  const verdicts = modes.map(({ system, meaning }) => verdictOf(system, meaning));
  expect(actual).toEqual(verdicts.map((verdict, g) => [g, modes[g]?.meaning, statuses[verdict] ?? verdict]));
  expect(verdicts).toEqual(expect.arrayContaining(["holds", "lasso"]));
}

/** Returns a line for all steps of a mode, and one for each group that is ever enabled. */
function linesOf(g: number, { steps, groups, isOpen }: Pick<System, "steps" | "groups" | "isOpen">): string[] {
  const inside = steps.filter(({ from, to }) => !isOpen(from) && !isOpen(to));
  const states = [...closureOf([0], inside)].sort();
  const list = (some: readonly Step[]): string[] =>
    [...new Set(some.filter(({ from }) => states.includes(from)).map(({ from, to }) => `${from}>${to}`))].sort();
  const ofGroups = groups
    .filter(({ isEnabled }) => states.some(isEnabled))
    .map(
      ({ strength, isEnabled, isTaken }) =>
        `${g}: ${strength} in ${states.filter(isEnabled)}: ${list(inside.filter(isTaken))}`,
    );
  return [`${g}: ${list(steps)}`, ...ofGroups.sort()];
}

/** Compares the steps, and where each group is enabled and taken. Few mistakes in these would change a verdict. */
export function expectGroups({ graph, steps, fair, valuesOf }: Checked, modes: readonly Mode[]): void {
  const places = range(graph.states)
    .map(valuesOf)
    .map(([g, x]) => 4 * Number(g) + Number(x));
  const enabled = new Map(places.map((place, state) => [place, enabledIn(state, graph, fair)]));
  const placed = steps.map(({ from, to, actor }) => ({ from: present(places[from]), to: present(places[to]), actor }));
  const actual = modes.flatMap((_, g) =>
    linesOf(g, {
      steps: placed
        .filter(({ from }) => from >> 2 === g)
        .map(({ from, to, actor }) => ({ from: from % 4, to: to - 4 * g, actor })),
      groups: fair.groups.map(({ strength }, group) => ({
        strength,
        isEnabled: (x) => enabled.get(4 * g + x)?.has(group) === true,
        isTaken: ({ actor }) => fair.groupsOf(actor).includes(group),
      })),
      isOpen: (x) => graph.isOpen(places.indexOf(4 * g + x)),
    }),
  );
  expect(actual).toEqual(modes.flatMap(({ system }, g) => linesOf(g, system)));
}

/** Returns the targets of each mode and state as the digits of a number in base 5, which is quick to parse. */
export function tableOf(modes: readonly Mode[]): number[] {
  return modes.flatMap(({ targets }) =>
    range(4).map((x) => targets.slice(4 * x, 4 * x + 4).reduceRight((higher, digit) => 5 * higher + digit)),
  );
}
