import { present } from "../../../../../src/core/base/present.js";
import type { Truth } from "../../../../../src/core/contracts/transition-system.js";
import { type InterpretedEngine, interpret } from "../../../../../src/core/interpreter/engine.js";
import type { State } from "../../../../../src/core/interpreter/semantics/frame.js";
import type { Interpreter } from "../../../../../src/core/interpreter/semantics/interpreter.js";
import type { Model } from "../../../../../src/core/language/model.js";
import type { Expr } from "../../../../../src/core/model/ir.js";
import { eachChild, hasPart } from "../../../../../src/core/model/visit.js";
import { SIZE_LIMIT } from "../../../../../src/features/endless/stamps/size-limit.js";
import type { Random } from "../../../../support/mutations.js";
import { initialOf, stateText, successorsOf } from "../../../../support/spec.js";
import { FAR, type Leeway, mayStandFor, numbersIn, outlineOf, type Parts, split } from "./states.js";

/*
 * Each walk of a spec needs a walk of its variant that no claim can distinguish from it. This file seeks that walk by
 * backtracking, in the reference interpreter. It computes no family, owner, anchor or cap, and renumbers nothing.
 */

interface Step {
  readonly transition: string;
  /** The transition, its error, its stuttering unless the variant adds moves, and the successor without its numbers. */
  readonly label: string;
  /** The values of the step invariants. */
  readonly truths?: string;
  readonly moves?: boolean;
  readonly next?: Node;
}

interface Node extends Parts {
  readonly state: State;
  /** The values of the real spec's variables. */
  readonly written: string;
  readonly outline: string;
  readonly numbers: readonly number[];
  steps?: readonly Step[];
  view?: string;
}

function truthText(truth: Truth): string {
  return typeof truth === "boolean" ? `${truth}` : truth.kind;
}

/** Returns the predicates of one state in a formula. Those below a temporal binder are left out. */
function atomsOf(formula: Expr, model: Model): readonly Expr[] {
  const temporal = ["always", "eventually", "until", "leadsTo", "prime", "taken"];
  if (!hasPart(formula, model.definitions, ({ kind }) => temporal.includes(kind))) return [formula];
  const atoms: Expr[] = [];
  if ([...temporal, "and", "or", "not", "implies"].includes(formula.kind))
    eachChild(formula, (child) => atoms.push(...atomsOf(child, model)));
  return atoms;
}

/** The states of a model, expanded on demand. */
export class Graph {
  readonly engine: InterpretedEngine;
  readonly starts: readonly Step[];
  readonly #system: Interpreter;
  readonly #nodes = new Map<string, Node>();
  readonly #ofStates: Expr[] = [];
  readonly #ofSteps: Expr[] = [];
  readonly #ofFairSteps: Expr[] = [];
  /** True if a claim can tell a move from stuttering. */
  readonly seesMoves: boolean;

  constructor(
    model: Model,
    claims: readonly number[],
    private readonly real: Model,
    readonly leeway: Leeway,
  ) {
    this.engine = interpret(model, []);
    this.#system = this.engine.system as Interpreter;
    const accepted = claims.map((claim) => present(model.claims[claim]));
    for (const { kind, predicate } of accepted) {
      if (kind === "step invariant") this.#ofSteps.push(present(predicate));
      else if (kind === "invariant" || kind === "property") this.#ofStates.push(...atomsOf(present(predicate), model));
      else throw new Error(`added behaviours can make this true: ${kind}`);
    }
    this.seesMoves = accepted.some(({ kind }) => kind !== "invariant");
    if (accepted.some(({ kind }) => kind === "property"))
      this.#ofFairSteps.push(
        ...model.fairness.flatMap((each) => (each.binders.length ? [] : (each.writtenCondition ?? []))),
      );
    const written = model.constraints.filter(({ name }) => name !== SIZE_LIMIT);
    this.#ofStates.push(...written.map(({ predicate }) => predicate));
    this.starts = initialOf(this.engine).map((state): Step => {
      if ("message" in state) return { transition: "init", label: state.kind };
      const next = this.#nodeOf(state);
      return { transition: "init", label: next.outline, next };
    });
  }

  #nodeOf(state: State): Node {
    const values = this.engine.values(state);
    return this.#nodes.getOrInsertComputed(JSON.stringify(values), () => {
      const parts = split(values, this.real, this.leeway);
      const numbers = [0, ...[parts.kept, parts.merged, parts.ignored].flatMap(numbersIn)];
      const written = JSON.stringify(values.slice(0, this.real.variables.length));
      return { ...parts, state, written, outline: outlineOf(parts.kept), numbers };
    });
  }

  stepsOf(node: Node): readonly Step[] {
    node.steps ??= successorsOf(this.engine, node.state).map(({ transition, state, fault }): Step => {
      if (state === undefined) return { transition, label: `${transition} ${fault?.kind}` };
      const next = this.#nodeOf(state);
      const truthsOf = (all: readonly Expr[]) =>
        all.map((each) => truthText(this.#system.evaluate(each, node.state, state))).join();
      const moves = next !== node;
      const outcome = moves || this.leeway.addsMoves ? next.outline : "stutters";
      const label = `${transition} ${outcome} ${truthsOf(this.#ofFairSteps)}`;
      return { transition, label, truths: truthsOf(this.#ofSteps), moves, next };
    });
    return node.steps;
  }

  /** Returns all that a state and its image must have in common. */
  viewOf(node: Node): string {
    node.view ??= [
      this.#ofStates.map((each) => truthText(this.#system.evaluate(each, node.state))).join(),
      `may end: ${truthText(this.#system.mayTerminate(node.state))}`,
      ...new Set(
        this.stepsOf(node)
          .map(({ label }) => label)
          .sort(),
      ),
    ].join("\n");
    return node.view;
  }
}

/** Prefers some transitions for a while, so that numbers drift apart and catch up. */
export function randomWalk(graph: Graph, random: Random, length: number): readonly Step[] {
  const weights = new Map<string, number>();
  return walk(graph, length, (steps, at) => {
    if (at % 8 === 0) weights.clear();
    const ranks = steps.map(
      ({ transition }) => (1 + random(99)) * weights.getOrInsertComputed(transition, () => 3 ** random(4)),
    );
    return steps[ranks.indexOf(Math.max(...ranks))];
  });
}

/** Takes the first branch of each transition. */
export function givenWalk(graph: Graph, transitions: readonly string[]): readonly Step[] {
  const all = ["init", ...transitions];
  return walk(graph, all.length, (steps, at) => present(steps.find(({ transition }) => transition === all[at])));
}

function walk(graph: Graph, length: number, choose: (steps: Step[], at: number) => Step | undefined): readonly Step[] {
  const taken: Step[] = [];
  for (let steps = graph.starts; taken.length < length;) {
    const sound = steps.filter(({ next }) => next !== undefined);
    const step = choose(sound, taken.length);
    if (step === undefined) break;
    taken.push(step);
    steps = graph.stepsOf(present(step.next));
  }
  return taken;
}

function isLoss({ transition }: Step): boolean {
  return transition.startsWith("lose ");
}

function mayBeImage(real: Step, { label, truths, next }: Step): boolean {
  if (label !== real.label || truths !== real.truths) return false;
  return !next || (mayStandFor(next.kept, real.next?.kept) && mayStandFor(next.merged, real.next?.merged));
}

/** Returns the steps of the variant, from the state `from`, that may be the image of `step`. */
function imagesOf(step: Step, ours: readonly Step[], theirs: readonly Step[], variant: Graph, from?: Node) {
  // The loss of one copy among several needs no step. No step invariant has a value there.
  if (from && isLoss(step) && variant.leeway.channels.length > 0)
    return [...theirs, { ...step, truths: "", next: from }].filter((each) => mayBeImage(step, each));
  const images = theirs.filter((each) => mayBeImage(step, each));
  // If only the variant enables a transition for fairness, the image has to take it without leaving the real state.
  const isEnabled = (steps: readonly Step[]) => steps.some((each) => each.moves && each.transition === step.transition);
  const mustMove = step.moves || (step.next && isEnabled(theirs) && !isEnabled(ours));
  return variant.seesMoves && mustMove ? images.filter(({ moves }) => moves) : images;
}

/** Only orders the search: it grows with each pair of numbers that has another difference. */
function distance(real: Node, image: Node): number {
  let sum = 0;
  for (const [one, number] of image.numbers.entries())
    for (let other = 0; other < one; other++) {
      const gap = number - present(image.numbers[other]);
      const realGap = (real.numbers[one] ?? 0) - (real.numbers[other] ?? 0);
      if (gap !== realGap) sum += Math.abs(gap) >= FAR && gap * realGap > 0 ? 1 : 3;
    }
  return sum;
}

/** Throws unless the walk has an image. Returns how many of its states have other numbers or repeats there. */
export function requireImage(steps: readonly Step[], real: Graph, variant: Graph): number {
  const tried = steps.map(() => new Set<Node>());
  const images: Node[] = [];
  let missing: Step | undefined;
  const follow = (at: number, ours: readonly Step[], theirs: readonly Step[]): boolean => {
    const imagesHere = (step: Step) => imagesOf(step, ours, theirs, variant, images[at - 1]);
    const lost = ours.find((step) => imagesHere(step).length === 0);
    if (at >= images.length) missing = lost;
    if (lost) return false;
    const [step, seen] = [steps[at], tried[at]];
    if (step === undefined || seen === undefined) return true;
    const node = present(step.next);
    const candidates = imagesHere(step).map(({ next }) => present(next));
    for (const image of candidates.sort((one, other) => distance(node, one) - distance(node, other))) {
      if (seen.has(image)) continue;
      seen.add(image);
      images[at] = image;
      if (real.viewOf(node) !== variant.viewOf(image)) continue;
      if (follow(at + 1, real.stepsOf(node), variant.stepsOf(image))) return true;
    }
    return false;
  };
  if (follow(0, real.starts, variant.starts))
    return images.filter(({ written }, at) => written !== steps[at]?.next?.written).length;

  const prefix = steps.slice(0, images.length);
  const describe = (graph: Graph, node: Node | undefined) =>
    node && `${stateText(graph.engine, node.state)}\n${graph.viewOf(node)}`;
  const lines = [
    `no image after ${prefix.map(({ transition }) => transition).join(" ")}`,
    `last step without one: ${missing?.label}`,
    `real: ${describe(real, prefix.at(-1)?.next)}`,
    `variant: ${describe(variant, images.at(-1))}`,
  ];
  throw new Error(lines.join("\n"));
}
