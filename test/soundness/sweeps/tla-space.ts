import { present } from "../../../src/core/base/present.js";
import { type CompileTlaOptions, compileTla } from "../../../src/features/assembly/tla/index.js";
import type { TlaModel } from "../../../src/tla/engine/model.js";
import { optionsOf } from "../../tla/modules/support.js";
import { evaluate, type Scope, Solver, type State, type Step, scopeOf, type Term } from "./tla-oracle.js";
import { parse } from "./tla-syntax-oracle.js";
import { asSet, combinations, fail, NO_VALUE, textOf } from "./tla-values-oracle.js";

/*
 * A case is the text of a formula, which both the checker and the oracle read. In `A MEANS B`, the checker reads A and
 * the oracle B.
 */

export const ERROR = "error";

/** Splits a text at each semicolon. Backslashes need no escape. */
export function list(text: TemplateStringsArray, ...values: unknown[]): string[] {
  const items = String.raw(text, ...values).split(";");
  return items.map((item) => item.trim().replace(/\s+/g, " ")).filter((item) => item !== "");
}

const sidesOf = (formula: string): string[] => formula.split(" MEANS ");

/** Puts each filler into each template, in place of a hole. A name like `k_` gets a number, so templates can nest. */
export function fill(templates: readonly string[], fillers: readonly string[], hole = "?"): string[] {
  const put = (template: string, filler: string, side: number) =>
    present(sidesOf(template).at(side))
      .replace(/(?<=[a-zA-Z]_)\b/g, String(filler.length))
      .replaceAll(hole, () => `(${sidesOf(filler).at(side)})`);
  return templates.flatMap((template) =>
    fillers.map((filler) => [...new Set([put(template, filler, 0), put(template, filler, -1)])].join(" MEANS ")),
  );
}

export interface SpaceOptions {
  /** The set of values of each variable. */
  readonly variables: Readonly<Record<string, string>>;
  readonly definitions?: string;
  readonly modelValues?: readonly string[];
  /** The oracle reads none of these. `units` follow the definitions. */
  readonly extended?: string;
  readonly units?: string;
  readonly modules?: Readonly<Record<string, string>>;
  readonly config?: string;
}

export const textOfState = (state: State): string => state.map((value) => textOf(value ?? fail())).join(" ");

function unlessError(compute: () => string): string {
  try {
    return compute();
  } catch (error) {
    if (error === NO_VALUE) return ERROR;
    throw error;
  }
}

/** A module in which all combinations of values are initial states, and what the oracle finds in them. */
export class Space {
  readonly states: readonly State[];
  readonly #scope: Scope;

  constructor(readonly options: SpaceOptions) {
    const { variables, modelValues = [], definitions = "" } = options;
    this.#scope = scopeOf(Object.keys(variables), modelValues, definitions);
    const sets = Object.values(variables).map((set) => asSet(evaluate(this.termOf(set), { now: [] })));
    this.states = combinations(sets.map(({ items }) => items));
  }

  termOf(formula: string): Term {
    return { node: parse(present(sidesOf(formula).at(-1))), scope: this.#scope };
  }

  valuesOf(formula: string, steps: readonly Step[] = this.states.map((now) => ({ now }))): string[] {
    const term = this.termOf(formula);
    return steps.map((step) => unlessError(() => textOf(evaluate(term, step))));
  }

  /** By state. An error is the last branch. */
  branchesOf(action: string, countsWitnesses = false): string[][] {
    const term = this.termOf(action);
    return this.states.map((now) => {
      const branches: string[] = [];
      const add = (next: State) => {
        branches.push(textOfState(now.map((_, at) => next[at])));
        return false;
      };
      const ending = unlessError(() => String(new Solver(now, countsWitnesses).some(term, [], add)));
      return ending === ERROR ? [...branches, ERROR] : branches;
    });
  }

  /** Defines the actions as `Action0`, …, which make up `Next`, and the formulas as `Formula0`, …. */
  modelOf(
    actions: readonly string[],
    formulas: readonly string[] = [],
    claims = "",
    more: Partial<CompileTlaOptions> = {},
  ): TlaModel {
    const {
      variables,
      modelValues = [],
      definitions,
      extended = "Naturals",
      units,
      modules,
      config = "",
    } = this.options;
    const ranges = Object.entries(variables).map(([name, set]) => `${name} \\in ${set}`);
    const lines = [
      `EXTENDS Integers, Sequences, FiniteSets, TLC, ${extended}`,
      ...modelValues.map((name) => `CONSTANT ${name}`),
      `VARIABLES ${Object.keys(variables)}`,
      definitions,
      units,
      ...actions.map((action, at) => `Action${at} == ${sidesOf(action)[0]}`),
      `Claim == ${ranges[0]}`,
      `Init == ${ranges.join(" /\\ ")}`,
      `Next ==${actions.map((_, at) => `\n  \\/ Action${at}`).join("") || " FALSE"}`,
      ...formulas.map((formula, at) => `Formula${at} == ${sidesOf(formula)[0]}`),
    ];
    const constants = modelValues.map((name) => `CONSTANT ${name} = ${name}`).join(" ");
    const entries = `INIT Init NEXT Next CHECK_DEADLOCK FALSE ${constants} ${config} ${claims}`;
    const options = optionsOf({ ...modules, M: lines.join("\n") }, entries);
    const { model, diagnostics, source } = compileTla(options.text, { ...options, ...more });
    if (model !== undefined) return model as TlaModel;
    const { message, span } = present(diagnostics[0]);
    throw new Error(`${message}: ${span && source.slice({ start: span.start, end: span.end + 60 })}`);
  }
}

/** Returns the entry of a configuration that makes all formulas claims. */
export function claimsOf(keyword: "INVARIANT" | "PROPERTY", formulas: readonly string[]): string {
  return `${keyword} ${formulas.map((_, at) => `Formula${at}`).join(" ")}`;
}
