import { tooLarge } from "../../core/contracts/language/unsupported-error.js";

/** The "Implementation-defined Limits" of the WebAssembly JavaScript Interface. Engines refuse a module beyond them. */
export const sizeLimits = {
  moduleBytes: 2 ** 30,
  types: 1_000_000,
  functions: 1_000_000,
  globals: 1_000_000,
  imports: 100_000,
  exports: 100_000,
  dataSegments: 100_000,
  parameters: 1000,
  results: 1000,
  functionBytes: 7_654_321,
  /** Includes the parameters. */
  locals: 50_000,
  /** A limit of V8 only. */
  branchTable: 65_520,
};

/** @throws Unsupported if a size exceeds its limit */
export function requireSizes(sizes: Partial<typeof sizeLimits>): void {
  for (const [name, size] of Object.entries(sizes)) {
    if (size > sizeLimits[name as keyof typeof sizeLimits]) throw tooLarge();
  }
}

/** To compile a function, V8 needs memory for each local in each block. Ten times this many take gigabytes. */
const CHEAP_LOCALS_TIMES_BLOCKS = 2 ** 26;

let thriftyTasks = 0;

/** Runs a task whose searches are too short to repay a costly compilation. It affects the whole thread. */
export async function withCheapCompiling<Result>(task: () => Promise<Result>): Promise<Result> {
  thriftyTasks += 1;
  try {
    return await task();
  } finally {
    thriftyTasks -= 1;
  }
}

/** @throws Unsupported if the function is too costly for a task of `withCheapCompiling` */
export function requireAffordable(locals: number, blocks: number): void {
  if (thriftyTasks > 0 && locals * blocks > CHEAP_LOCALS_TIMES_BLOCKS) throw tooLarge();
}
