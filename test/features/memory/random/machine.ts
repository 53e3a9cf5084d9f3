/*
 * The oracle of `memory`: a machine with a program counter, a stack and a store buffer for each thread. It has no log,
 * and replays nothing. A move makes one access, and runs on until just before the next. A wait is a spin loop.
 */
import { type Arithmetic, assemble, type Code, type Instruction } from "./assembler.js";
import { type Process, type Program, statementsOf } from "./program.js";

interface Thread {
  label: number;
  /** Undefined at the start of a step. */
  address: number | undefined;
  stack: number[];
  names: Readonly<Record<string, number>>;
  local: number;
  hasHadEffect: boolean;
  buffer: readonly (readonly [cell: string, value: number])[];
}

export interface State {
  /** By variable and key, such as `f1`. A plain variable has the key 0. */
  cells: Readonly<Record<string, number>>;
  ghost: number;
  messages: readonly number[];
  readonly threads: readonly Thread[];
}

export interface Move {
  readonly to: State | "error";
  /** The thread or buffer that moves. Crashes and flicker have no actor, and so no fairness. */
  readonly actor: string | undefined;
  /** False if the move only reads or spins. */
  readonly isProgress: boolean;
}

interface Instance {
  readonly index: number;
  readonly process: Process;
  readonly parameter: number;
  readonly code: Code;
}

/** A move under construction. It owns `state` and `thread`. */
interface Run {
  readonly instance: Instance;
  readonly state: State;
  readonly thread: Thread;
  readonly isWhole: boolean;
  hasAccessed: boolean;
  /** An overlap in an atomic step counts only if the step ends. */
  hasOverlap?: boolean;
  isProgress: boolean;
}

type End = "moved" | "blocked" | "error";

const CELLS = ["x0", "y0", "f0", "f1", "o0", "o1", "r0", "r1"];
const VALUES = [0, 1, 2];
const EFFECTS: readonly Instruction["op"][] = ["store", "local", "ghost", "send", "receive"];

const ARITHMETIC: Record<Arithmetic, (left: number, right: number) => number> = {
  "==": (left, right) => Number(left === right),
  "!=": (left, right) => Number(left !== right),
  "<": (left, right) => Number(left < right),
  "+": (left, right) => left + right,
  "-": (left, right) => left - right,
  mod: (left, right) => ((left % right) + right) % right,
  max: Math.max,
  min: Math.min,
};

export function present<T>(value: T | undefined): T {
  if (value === undefined) throw new Error("a value is missing");
  return value;
}

function startOf(label: number): Omit<Thread, "local" | "buffer"> {
  return { label, address: undefined, stack: [], names: {}, hasHadEffect: false };
}

function copyOf(state: State, index: number, change: Partial<Thread> = {}): Pick<Run, "state" | "thread"> {
  const old = present(state.threads[index]);
  const thread = { ...old, stack: [...old.stack], ...change };
  return { state: { ...state, threads: state.threads.map((each) => (each === old ? thread : each)) }, thread };
}

/** Maps each assigned variable to the process whose instances are its single writers, or else to `several`. */
export function writersOf({ processes }: Program): ReadonlyMap<string, Process | "several"> {
  const writers = new Map<string, Process | "several">();
  for (const process of processes) {
    const add = (variable: string, hasOwnKey: boolean) => {
      const isSingle = (writers.get(variable) ?? process) === process && (hasOwnKey || !process.isPair);
      writers.set(variable, isSingle ? process : "several");
    };
    for (const statement of statementsOf(process)) {
      if (statement.kind === "fill") add(statement.table, false);
      if (!("place" in statement)) continue;
      const { place } = statement;
      add(place.variable, "key" in place && place.key.kind === "name" && place.key.name === "i");
    }
  }
  return writers;
}

interface Options {
  /** True if reading its own cell costs a thread a move too, and no write is dropped. */
  readonly isLiteral?: boolean;
  /** True if a move may also end at a fork after an access or an effect. */
  readonly mayChooseLate?: boolean;
}

export class Machine {
  readonly program: Program;
  readonly instances: readonly Instance[];
  private readonly writers: ReturnType<typeof writersOf>;
  private readonly options: Options;

  constructor(program: Program, options: Options = {}) {
    this.program = program;
    this.options = options;
    this.writers = writersOf(program);
    this.instances = program.processes
      .flatMap((process) => (process.isPair ? [0, 1] : [0]).map((parameter) => ({ process, parameter })))
      .map((instance, index) => ({ ...instance, index, code: assemble(program, instance.process) }));
  }

  initial(): State {
    const threads = this.instances.map(() => ({ ...startOf(0), local: 0, buffer: [] }));
    return { cells: Object.fromEntries(CELLS.map((cell) => [cell, 0])), ghost: 0, messages: [], threads };
  }

  movesOf(state: State): readonly Move[] {
    return this.instances.flatMap((each) => [...this.threadMoves(state, each), ...this.bufferMoves(state, each)]);
  }

  private bufferMoves(state: State, { index }: Instance): readonly Move[] {
    const [oldest, ...buffer] = present(state.threads[index]).buffer;
    if (oldest === undefined) return [];
    const [cell, written] = oldest;
    const put = (from: State, value: number) => ({ ...from, cells: { ...from.cells, [cell]: value } });
    const flicker = this.program.level === "safe" ? VALUES : [];
    return [
      { to: put(copyOf(state, index, { buffer }).state, written), actor: `buffer ${index}`, isProgress: true },
      ...flicker.map((value) => ({ to: put(state, value), actor: undefined, isProgress: true })),
    ];
  }

  private threadMoves(state: State, instance: Instance): readonly Move[] {
    const { index, process, code } = instance;
    const { label, address, buffer } = present(state.threads[index]);
    const step = process.steps[label];
    if (step === undefined) return [];
    const movesFrom = (change: Partial<Thread>, isWhole: boolean, actor?: string) => {
      const first = { ...copyOf(state, index, change), instance, isWhole, hasAccessed: false, isProgress: false };
      return this.finish(first).map(([end, run]): Move => {
        if (end === "error") return { to: "error", actor, isProgress: true };
        if (end === "moved") return { to: run.state, actor, isProgress: run.isProgress };
        return { to: copyOf(state, index, startOf(label)).state, actor, isProgress: false };
      });
    };
    const crashes = code.crash === undefined ? [] : movesFrom({ address: code.crash }, true);
    const isFenced = this.program.level === "safe" || (address === undefined && (step.hasFence || step.isAtomic));
    if (isFenced && buffer.length > 0) return crashes;
    return [...movesFrom({ address: address ?? code.entries[label] }, step.isAtomic, `thread ${index}`), ...crashes];
  }

  private finish(run: Run): readonly (readonly [End, Run])[] {
    const { instance, thread } = run;
    for (;;) {
      const instruction = present(instance.code.instructions[present(thread.address)]);
      if (instruction.op === "fork") {
        const ends = [instruction.next, instruction.other].flatMap((address) =>
          this.finish({ ...run, ...copyOf(run.state, instance.index, { address }) }),
        );
        const mayEndHere = this.options.mayChooseLate && (run.hasAccessed || run.isProgress);
        return mayEndHere ? [...ends, ["moved", run]] : ends;
      }
      if (!run.isWhole && this.isAccess(instruction, run)) {
        if (run.hasAccessed) return [["moved", run]];
        run.hasAccessed = true;
      }
      if (EFFECTS.includes(instruction.op)) {
        thread.hasHadEffect = true;
        run.isProgress = true;
      }
      thread.address = instruction.next;
      const end = this.execute(instruction, run);
      if (end !== undefined) return [[end, run]];
    }
  }

  private isAccess(instruction: Instruction, { instance, thread }: Run): boolean {
    if (instruction.op !== "load") return ["store", "look", "send", "receive"].includes(instruction.op);
    const { variable } = instruction;
    return this.writers.has(variable) && !this.isOwn(instance, variable, present(thread.stack.at(-1)));
  }

  private isOwn({ process, parameter }: Instance, variable: string, key: number): boolean {
    return !this.options.isLiteral && this.writers.get(variable) === process && (!process.isPair || key === parameter);
  }

  private execute(instruction: Instruction, run: Run): End | undefined {
    const { state, thread, instance } = run;
    const { stack } = thread;
    const pop = () => present(stack.pop());
    switch (instruction.op) {
      case "push":
        stack.push(instruction.value);
        break;
      case "copy":
        stack.push(present(stack.at(-1)));
        break;
      case "get": {
        const names: Thread["names"] = { i: instance.parameter, v: thread.local, g: state.ghost, ...thread.names };
        stack.push(present(names[instruction.name]));
        break;
      }
      case "set":
        thread.names = { ...thread.names, [instruction.name]: pop() };
        break;
      case "compute": {
        const right = pop();
        stack.push(ARITHMETIC[instruction.operator](pop(), right));
        break;
      }
      case "load":
      case "peek":
        stack.push(this.load(run, instruction.variable + pop()));
        break;
      case "store": {
        const value = pop();
        return this.store(run, instruction.variable, pop(), value);
      }
      case "local":
        thread.local = pop();
        break;
      case "ghost":
        state.ghost = pop();
        break;
      case "send":
        state.messages = [...state.messages, pop()];
        break;
      case "receive":
        if (state.messages.length === 0) return "blocked";
        stack.push(present(state.messages[0]));
        state.messages = state.messages.slice(1);
        break;
      case "when":
        return pop() === 0 ? "blocked" : undefined;
      case "assert":
        return pop() === 0 ? "error" : undefined;
      case "branch":
        if (pop() === 0) thread.address = instruction.other;
        break;
      case "goto":
        if (run.hasOverlap) return "error";
        Object.assign(thread, startOf(instruction.label));
        run.isProgress = true;
        return "moved";
    }
    return undefined;
  }

  private load({ state, thread }: Run, cell: string): number {
    return new Map(thread.buffer).get(cell) ?? present(state.cells[cell]);
  }

  private store(run: Run, variable: string, key: number, value: number): End | undefined {
    const { state, thread, instance, isWhole } = run;
    const { level } = this.program;
    const cell = variable + key;
    const isOverlap = level === "safe" && state.threads.some(({ buffer }) => new Map(buffer).has(cell));
    if ((isOverlap && !isWhole) || !VALUES.includes(value)) return "error";
    run.hasOverlap ||= isOverlap;
    const isDropped = level === "tso" && this.isOwn(instance, variable, key) && this.load(run, cell) === value;
    if (level === "sequential" || isWhole) state.cells = { ...state.cells, [cell]: value };
    else if (!isDropped) thread.buffer = [...thread.buffer, [cell, value]];
    return undefined;
  }
}
