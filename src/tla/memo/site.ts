import { UNSET, type Value } from "../values/index.js";
import type { Probe } from "./probes.js";

/** Holds the value of a bound name. */
export interface Input {
  value: Value;
}

/** A site starts with this much credit. A hit earns one, and a miss costs `Site.missCost`. */
const START_CREDIT = 1500;
const MAX_CREDIT = 60_000;
const FIRST_REST = 16_384;
const MAX_REST = 1 << 22;
const VALUE_MISS_COST = 3;

/**
 * A piece of code whose results are kept in a decision tree. If its credit runs out, it rests: it only runs the code.
 */
export class Site {
  /** The root of its tree: see trees.ts. */
  root = 0;
  /** For an action: its bit in shared-guards.ts, or -1. */
  bit = -1;
  /** Its input, if it has exactly one. */
  readonly input: Input | undefined;
  /** The number of calls until it stops resting. */
  resting = 0;
  credit = START_CREDIT;
  #rest = FIRST_REST;

  constructor(
    readonly inputs: readonly Input[],
    public missCost: number,
  ) {
    this.input = inputs.length === 1 ? inputs[0] : undefined;
  }

  hit(): void {
    if (this.credit < MAX_CREDIT) this.credit += 1;
  }

  miss(): void {
    this.credit -= this.missCost;
    if (this.credit > 0) return;
    this.resting = this.#rest;
    this.#rest = Math.min(2 * this.#rest, MAX_REST);
    this.credit = START_CREDIT;
  }
}

/** The site of an expression. */
export class ValueSite extends Site {
  /** The number of its instances. */
  instances = 0;
  /** Says whether the table of recent.ts pays for it. */
  tableCredit = 0;
  /** Its probe, if it has no inputs. */
  only: Probe | undefined = undefined;
  /** Its last value without an instance, or `UNSET`, and the values of its inputs and variables at that time. */
  last: Value = UNSET;
  readonly lastKey: Value[] = [];

  constructor(
    /** Distinct for each site, and not 0. */
    readonly number: number,
    inputs: readonly Input[],
    /** The variables that it reaches. */
    readonly variables: readonly Probe[],
    readonly code: () => Value,
    /** True if its code is quick. Then it keeps no results, and only stands for one read. */
    readonly isDirect = false,
  ) {
    super(inputs, VALUE_MISS_COST);
  }
}
