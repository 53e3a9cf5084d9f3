import { present } from "../../../../../core/base/present.js";
import { unlessThrown } from "../../../../../core/base/unless-thrown.js";
import { type Fault, resultOrFault } from "../../../../../core/contracts/transition-system.js";
import { exploreBranches } from "../../../../../core/interpreter/semantics/branches.js";
import { evaluate } from "../../../../../core/interpreter/semantics/expressions.js";
import { Frame } from "../../../../../core/interpreter/semantics/frame.js";
import { programOf } from "../../../../../core/interpreter/semantics/program.js";
import { runBlock } from "../../../../../core/interpreter/semantics/statements.js";
import { countWork, withinWork } from "../../../../../core/interpreter/semantics/work.js";
import type { Block, Model, StatementNode } from "../../../../../core/model/ir.js";
import { toDatum } from "../../../../../core/model/values/datum.js";
import type { Value } from "../../../../../core/model/values/value.js";
import type { Random } from "../../../../../speed/search/walk/random-walk.js";
import * as tla from "../../../../../tla/values/index.js";
import { spend } from "../../../work.js";
import type { Input, Parts, Probe, StepPart, ValueProbe } from "../../translate/parts/parts.js";
import type { Representation } from "../../translate/representation.js";
import { NoImage } from "../images.js";
import { isLimit } from "../original.js";
import { Draws, type Forms, TooLarge } from "./forms.js";

/* The translation's side of the comparison of parts, at one size. */

/** For one draw, one run of a probe, or one image. */
const MAX_NODES = 50_000;
const MAX_BRANCHES = 100;
const [BRANCH_NODES, ERROR_NODES] = [25, 200];
/** After so many steps, a walk starts again. */
const WALK_LENGTH = 40;
const LONG_EVERY = 4;

/** `empty`: the type of an input has no value. `stray`: the value is outside its type. */
export type Missing = "costly" | "overflow" | "empty" | "stray";
export type Outcome = tla.Value | Missing | Fault;

/** Values of the inputs. Each is drawn at its first use. */
export interface Sample {
  readonly draws: Draws;
  readonly values: Value[];
  readonly missing: Map<Input, Missing>;
  readonly outcomes: Map<Probe, Outcome>;
}

interface Ends<End> {
  readonly ends: readonly End[];
  readonly isComplete: boolean;
}

export class Probes {
  readonly #frame: Frame;
  readonly #slots: ReadonlyMap<string, number>;
  readonly #bodies: ReadonlyMap<string, Block>;
  readonly #drawn = new Map<number | undefined, Map<number, Sample>>();
  readonly #walk: Sample[] = [];
  readonly #images = new Map<Representation, Map<Value, tla.Value | Missing>>();

  constructor(
    readonly parts: Parts,
    readonly model: Model,
    readonly forms: Forms,
    readonly heap: tla.Heap,
    readonly random: Random,
  ) {
    this.#frame = new Frame(programOf(model));
    this.#slots = new Map(model.variables.map(({ name }, slot) => [name, slot]));
    this.#bodies = new Map(model.actions.map(({ name, body }) => [name, body]));
  }

  /** All parts share the samples, so a probe runs once in each. */
  drawn(near: number | undefined, index: number): Sample {
    const samples = this.#drawn.getOrInsertComputed(near, () => new Map<number, Sample>());
    return samples.getOrInsertComputed(index, () =>
      this.#newSample(near, near !== undefined && index % LONG_EVERY === 0),
    );
  }

  /** Returns a sample from a random walk. Some expressions have a value only in such a state. */
  reached(index: number): Sample {
    const { all, variables, subsets } = this.parts;
    while (this.#walk.length <= index) {
      const last = this.#walk.length % WALK_LENGTH === 0 ? undefined : this.#walk.at(-1);
      const endOf = (solvesFor: StepPart["solvesFor"], from: Sample) => {
        const whole = all.findLast((part) => part.kind === "step" && part.solvesFor === solvesFor);
        const found = whole && this.#ends(whole.probe, from);
        return typeof found === "object" && found.ends.length > 0 ? this.random.oneOf(found.ends) : undefined;
      };
      const end = (last && endOf("next", last)) ?? endOf("now", this.#newSample(undefined));
      const sample = this.#newSample(undefined);
      for (const input of [...variables.now, ...[...subsets.values()].flatMap(({ reads }) => reads)]) {
        const value = end?.[this.#slotOf(input)];
        if (value !== undefined) sample.values[this.#slotOf(input)] = value;
      }
      this.#walk.push(sample);
    }
    return present(this.#walk[index]);
  }

  value(probe: ValueProbe, sample: Sample): Outcome {
    return sample.outcomes.getOrInsertComputed(probe, () => {
      const missing = this.#draw(probe.reads, sample);
      if (missing !== undefined) return missing;
      if (probe.text === undefined) return this.#read(present(probe.reads[0]), sample.values, probe.of);
      const statement = this.#bodies.get(probe.id)?.[0] as StatementNode<"let"> | undefined;
      if (statement === undefined) return "costly";
      const frame = this.#frame.withValues(sample.values);
      const result = withinWork(MAX_NODES, () => resultOrFault(() => ({ value: evaluate(statement.value, frame) })));
      if (result === undefined) return "costly";
      if ("value" in result) return this.#imageOf(result.value, probe.of);
      spend("interpretedNode", ERROR_NODES);
      return result.kind === "overflow" ? "overflow" : isLimit(result) ? "costly" : result;
    });
  }

  /** Returns the images of the states in which a step ends. */
  successors(probe: Probe, sample: Sample): Ends<readonly tla.Value[]> | Missing | "error" {
    const found = this.#ends(probe, sample);
    if (typeof found === "string") return found;
    const ends: tla.Value[][] = [];
    const chosen = found.isComplete ? found.ends : found.ends.slice(-2);
    const failure = withinWork(2 * MAX_NODES, () => {
      for (const values of chosen) {
        const images = this.parts.variables.now.map((input) => this.#read(input, values));
        const missing = images.find((image) => typeof image === "string");
        if (missing !== undefined) return missing;
        ends.push(images as tla.Value[]);
      }
      return undefined;
    });
    const isComplete = found.isComplete && ends.length === chosen.length;
    return failure ?? (isComplete || ends.length > 0 ? { ends, isComplete } : "costly");
  }

  #ends(probe: Probe, sample: Sample): Ends<readonly Value[]> | Missing | "error" {
    const missing = this.#draw([...this.parts.variables.now, ...probe.reads], sample);
    const body = this.#bodies.get(probe.id);
    if (missing !== undefined || body === undefined) return missing ?? "costly";
    const ends: (readonly Value[])[] = [];
    let failure: "costly" | "error" | undefined;
    const visitor = {
      end: ({ values }: Frame) => visitor.blocked() && ends.push(values) < MAX_BRANCHES,
      blocked: () => {
        countWork(BRANCH_NODES);
        return true;
      },
      fault: (fault: Fault) => {
        spend("interpretedNode", ERROR_NODES);
        failure = isLimit(fault) ? "costly" : "error";
        return false;
      },
    };
    const start = this.#frame.withValues(sample.values);
    const run = () => exploreBranches(start, visitor, () => runBlock(body, start, visitor, visitor.end));
    const isComplete = withinWork(MAX_NODES, run) === true;
    return failure ?? { ends, isComplete };
  }

  #newSample(near: number | undefined, isLong = false): Sample {
    const values = new Array<Value>(this.model.variables.length);
    return { draws: new Draws(this.forms, this.random, near, isLong), values, missing: new Map(), outcomes: new Map() };
  }

  #slotOf({ id }: Input): number {
    return present(this.#slots.get(id));
  }

  #draw(inputs: readonly Input[], sample: Sample): Missing | undefined {
    for (const input of inputs) {
      const slot = this.#slotOf(input);
      if (sample.values[slot] !== undefined) continue;
      const value = sample.missing.get(input) ?? this.#newValue(input, sample);
      if (typeof value === "string") {
        sample.missing.set(input, value);
        return value;
      }
      sample.values[slot] = value;
    }
    return undefined;
  }

  #newValue(input: Input, sample: Sample): Value | Missing {
    if (this.forms.count(input.of) === 0) return "empty";
    const { now, next } = this.parts.variables;
    const unprimed = now[next.indexOf(input)];
    if (unprimed !== undefined && this.random.below(2) === 0)
      return this.#draw([unprimed], sample) ?? (sample.values[this.#slotOf(unprimed)] as Value);
    const { type } = present(this.model.variables[this.#slotOf(input)]);
    const value = unlessThrown([TooLarge], () => withinWork(MAX_NODES, () => sample.draws.value(input.of, type)));
    return value === undefined ? "costly" : value;
  }

  #read(input: Input, values: readonly Value[], form = input.of): tla.Value | Missing {
    return this.#imageOf(values[this.#slotOf(input)] as Value, form);
  }

  #imageOf(value: Value, form: Representation): tla.Value | Missing {
    const known = this.#images.getOrInsertComputed(form, () => new Map<Value, tla.Value | Missing>());
    return known.getOrInsertComputed(value, () => {
      try {
        return withinWork(MAX_NODES, () => tla.fromDatum(this.heap, this.forms.of(toDatum(value), form))) ?? "costly";
      } catch (error) {
        if (error instanceof NoImage) return "stray";
        // The evaluator holds neither numbers beyond 32 bits, nor sets whose elements it cannot compare.
        if (error instanceof tla.ValueError) return "overflow";
        throw error;
      }
    });
  }
}
