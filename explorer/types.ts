import type { StepperState, StepperStep } from "everystep";
import type { DataNames } from "../src/check/report/sharing/data-names.js";
import type { SpecWithData } from "../src/check/report/sharing/short-paths.js";
import type { SpecData } from "../src/core/base/spec-data.js";
import type { Rising } from "../src/core/contracts/result.js";

/* Types that the page and its workers share. */

/** A spec with its settings: everything that a worker needs to compile and check it. */
export interface SpecInput {
  /** Name of the file: `bakery.steps`. The paths of `import` and `refines` start from its folder. */
  readonly file: string;
  readonly text: string;
  /** The teacher's file, if the text is an answer to a lab. */
  readonly lab?: string | undefined;
  /** Undefined means the first model of the spec. For a TLA+ module, it is the name of a configuration in `files`. */
  readonly model: string | undefined;
  /** Constants that replace those of the model, as they were typed. */
  readonly constants: Readonly<Record<string, string>>;
  /** True if a check decides every claim: it includes those that the model omits, and continues after a violation. */
  readonly allClaims?: boolean | undefined;
  /** False for a run with `--no-deadlock`. */
  readonly checksDeadlock?: false | undefined;
  /** Texts of imported and refined files, by path. If undefined, they are the specs that are bundled with the page. */
  readonly files?: Readonly<Record<string, string>> | undefined;
  /** Maps each further path of a file, as a symbolic link gives it, to its path in `files`. */
  readonly sameFiles?: Readonly<Record<string, string>> | undefined;
  /** The configuration that the page has proposed. While its text is unchanged, it follows the module. */
  readonly proposal?: string | undefined;
  /** The value of `--pluscal`. */
  readonly pluscal?: "algorithm" | "file" | undefined;
  /** True if the states are those of the algorithm, in a module whose differing translation is checked too. */
  readonly isRenewed?: boolean | undefined;
  /** Those of the model's several values that the states have. A check covers the others too. */
  readonly shownValues?: Readonly<Record<string, string>> | undefined;
  /** The data files and variables that the command has read for a TLA+ module. */
  readonly data?: SpecData | undefined;
  /** The data that the sender of a link or a page has left out. */
  readonly missingData?: DataNames | undefined;
  readonly withWholePaths?: SpecWithData["withWholePaths"];
}

/** An initial state and the steps that were taken from it. */
export interface Walk {
  readonly start: StepperState;
  readonly steps: readonly StepperStep[];
  /** For an infinite behaviour, the step from the last state back to an earlier one, given by its index. */
  readonly back?: { readonly step: StepperStep; readonly to: number; readonly rising?: Rising | undefined } | undefined;
  readonly end?: LastMove | undefined;
}

/** Ends a game without a further state: a step with an error, or the choice to stay in the last state for ever. */
export type LastMove = StepperStep | "stop";
