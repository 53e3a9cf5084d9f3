export interface Limit {
  readonly name: string;
  readonly value: number;
  /** What happens beyond the limit, in Markdown. */
  readonly beyond: string;
}

/** All limits that a user can reach. docs/limits/sizes.md is generated from them. */
export const limits = {
  fileSize: {
    name: "Bytes of a spec",
    value: 2 ** 22,
    beyond: "[E0707](errors/E0707.md)",
  },
  dataSize: {
    name: "Bytes of a data file that a TLA+ module reads",
    value: 2 ** 27,
    beyond: "[E0707](errors/E0707.md)",
  },
  runSize: {
    name: "Bytes of a saved run, packed or unpacked",
    value: 2 ** 28,
    beyond: "refused",
  },
  nesting: {
    name: "Nesting of brackets, blocks, quantifiers, types or patterns",
    value: 400,
    beyond: "[E0105](errors/E0105.md), [E0854](errors/E0854.md)",
  },
  levels: {
    name: "Nesting, if each `-`, `*`, `=>`, `not`, `else if`, `let`, field or index in a chain also counts as a level",
    value: 2000,
    beyond: "[E0105](errors/E0105.md), [E0854](errors/E0854.md)",
  },
  names: {
    name: "Names that one quantifier, comprehension, `pick`, `for` or action binds",
    value: 2000,
    beyond: "[E0105](errors/E0105.md)",
  },
  definitions: {
    name: "Definitions, constants or types in a chain, each of which uses the next",
    value: 1000,
    beyond: "[E0223](errors/E0223.md)",
  },
  recursion: {
    name: "Recursive calls in progress at one time",
    value: 1000,
    beyond: "an error of the step",
  },
  expansions: {
    name: "Uses of macros, including those inside other macros",
    value: 10_000,
    beyond: "[E0225](errors/E0225.md)",
  },
  callDepth: {
    name: "Calls of procedures that a process has in progress",
    value: 128,
    beyond: "[E0523](errors/E0523.md)",
  },
  copiedLabels: {
    name: "Labels of procedures, with a copy for each chain of calls in the text",
    value: 2000,
    beyond: "[E0523](errors/E0523.md)",
  },
  copiedStatements: {
    name: "Statements and uses of arguments, with their copies, in processes with calls, `break` or `continue`",
    value: 50_000,
    beyond: "[E0523](errors/E0523.md)",
  },
  tlaDefinitions: {
    name: "Definitions of TLA+ modules, with a copy for each instance",
    value: 200_000,
    beyond: "[E0908](errors/E0908.md)",
  },
  number: {
    name: "A number in a spec, and the result of arithmetic",
    value: Number.MAX_SAFE_INTEGER,
    beyond: "[E0121](errors/E0121.md)",
  },
  storedNumber: {
    name: "A number in a variable of type `int`",
    value: 2 ** 31 - 1,
    beyond: "an error of the step",
  },
  setSize: {
    name: "Elements of one set",
    value: 1_000_000,
    beyond: "an error of the step",
  },
  orders: {
    name: "Orders of calls with different effects that explain one history",
    value: 5000,
    beyond: "undecided",
  },
  states: {
    name: "States of one search on one machine",
    value: 2 ** 32 - 1,
    beyond: "incomplete",
  },
  testedSteps: {
    name: "Steps and initial states of a model that [tests a program](testing.md#testing-a-program)",
    value: 500_000,
    beyond: "[E0793](errors/E0793.md)",
  },
  writtenSteps: {
    name: "Steps in all files of `everystep paths`",
    value: 10_000_000,
    beyond: "[E0793](errors/E0793.md)",
  },
  runLines: {
    name: "Lines of a `run`",
    value: 1000,
    beyond: "[E0660](errors/E0660.md)",
  },
  runStates: {
    name: "States that fit a line of a `run`, or that one `until` visits",
    value: 200_000,
    beyond: "the run fails",
  },
  runSteps: {
    name: "Steps that are tried for all lines of a `run`",
    value: 2_000_000,
    beyond: "the run fails",
  },
  logLine: {
    name: "Characters in one line of a [log](testing.md#logs)",
    value: 2 ** 24,
    beyond: "[E0791](errors/E0791.md)",
  },
  itfSize: {
    name: "Characters of a log in ITF",
    value: 2 ** 28,
    beyond: "[E0791](errors/E0791.md)",
  },
  workers: {
    name: "Threads of one search (`--workers`)",
    value: 64,
    beyond: "refused",
  },
  partitions: {
    name: "Partitions of a search on a cluster (`--partitions`)",
    value: 4096,
    beyond: "refused",
  },
} as const satisfies Record<string, Limit>;

/** True if the error is a stack overflow. */
export function isStackOverflow(error: unknown): boolean {
  return error instanceof RangeError && error.message.includes("call stack");
}

/** Returns undefined if the spec is nested too deeply for the stack of this thread. */
export function withinStack<T>(compute: () => T): T | undefined {
  try {
    return compute();
  } catch (error) {
    if (!isStackOverflow(error)) throw error;
    return undefined;
  }
}

/** The most stack that `hasStackRoom` grants, in bytes. The threads of a search have more. */
export const MAX_STACK_ROOM = 2 ** 25;
let knownStackRoom = 0;

/** True if the stack of this thread has `bytes` free. A positive result is cached. */
export function hasStackRoom(bytes: number): boolean {
  if (bytes <= knownStackRoom) return true;
  if (bytes > MAX_STACK_ROOM) return false;
  try {
    // Each argument of a call takes a word of the stack.
    Reflect.apply(() => {}, undefined, new Array(Math.ceil(bytes / 8)));
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
  knownStackRoom = bytes;
  return true;
}
