import {
  type Block,
  CAPACITY,
  GLOBALS,
  type Place,
  PROCESS_LOCALS,
  type Program,
  type Read,
  type Routine,
  type Sink,
  type Statement,
  statementsIn,
  takesStep,
  UNTYPED,
  type Values,
} from "./program.js";

/*
 * Runs a program as a processor would: a call pushes a frame, a `var` parameter is an address, and a return pops the
 * frame. It copies no code, substitutes no argument and blanks nothing, and it imports nothing from the product.
 */

/** A statement, or the end of a block. */
interface Position {
  readonly id: number;
  readonly routine: Routine;
  readonly statement: Statement | undefined;
  readonly parent: Position | undefined;
  readonly previous: Position | undefined;
}

/** Without a depth in the stack, it is the address of a global. */
interface Address {
  readonly depth?: number;
  readonly cell: string;
}

export interface Frame {
  at: number;
  readonly locals: Values;
  temporaries: Values;
  readonly references: Readonly<Record<string, Address>>;
  /** The `for` loops in progress, by their position: the current element, then the remaining ones. */
  readonly loops: Record<number, readonly Values[]>;
  /** Set between a return and the use of its result. */
  result: number | undefined;
}

export interface State {
  readonly globals: Values;
  channel: readonly number[];
  /** One for each member of `P`, then one for `Q`. */
  readonly stacks: readonly Frame[][];
  /** The frames that the last ordinary step of a process has popped, in order. They do not tell states apart. */
  returns: readonly { readonly depth: number; readonly result: number }[];
}

export type Outcome = State | "error";

class StepError extends Error {}

/** Choices within nested loops can give one step billions of branches. */
export class TooMuchWork extends Error {}
const MAX_WORK = 30_000;

export function present<T>(value: T | undefined): T {
  if (value === undefined) throw new Error("the program is malformed");
  return value;
}

function inRange(value: number): number {
  if (value > 2) throw new StepError();
  return value;
}

function newFrame(at: number, locals: Values = {}, references: Frame["references"] = {}): Frame {
  return { at, locals, temporaries: {}, references, loops: {}, result: undefined };
}

function copyOf(frame: Frame): Frame {
  return { ...frame, locals: { ...frame.locals }, temporaries: { ...frame.temporaries }, loops: { ...frame.loops } };
}

export function loopValue({ loops }: Frame, name: string): number | undefined {
  return Object.values(loops).find(([current]) => current && name in current)?.[0]?.[name];
}

export class Interpreter {
  private readonly positions: Position[] = [];
  private readonly starts = new Map<Block, number>();
  readonly executed = new Set<Position>();
  /** True if a loop has chosen an element with which its step was not enabled. */
  hasBlockedElement = false;
  private work = 0;

  /** `pausesAtCalls`: each entry into a procedure and each return ends a step, as a label does. */
  constructor(
    readonly program: Program,
    readonly pausesAtCalls = false,
  ) {
    for (const routine of program.routines)
      for (const block of [routine.body, routine.crash ?? []]) this.number(block, routine, undefined);
  }

  /** The positions of a block have consecutive numbers. */
  private number(block: Block, routine: Routine, parent: Position | undefined): void {
    const start = this.positions.length;
    this.starts.set(block, start);
    for (const statement of [...block, undefined])
      this.positions.push({ id: this.positions.length, routine, statement, parent, previous: this.positions.at(-1) });
    for (const [index, s] of block.entries())
      for (const inner of "blocks" in s ? s.blocks : []) this.number(inner, routine, this.position(start + index));
  }

  record(position: Position): void {
    this.executed.add(position);
    if (++this.work > MAX_WORK && !this.pausesAtCalls) throw new TooMuchWork();
  }

  position(id: number): Position {
    return present(this.positions[id]);
  }

  startOf(block: Block | undefined): number {
    return present(this.starts.get(present(block)));
  }

  labelIn(routine: Routine, name: string): number {
    if (name === "done") return this.startOf(routine.body) + routine.body.length;
    const isLabel = (s: Statement | undefined) => s?.kind === "label" && s.name === name;
    return this.positions.findIndex((each) => each.routine === routine && isLabel(each.statement));
  }

  /** Returns the enclosing statements, from the innermost. */
  around({ parent }: Position): readonly Position[] {
    return parent ? [parent, ...this.around(parent)] : [];
  }

  isDone([bottom]: readonly Frame[]): boolean {
    return this.position(present(bottom).at).statement === undefined;
  }

  /** Returns `x` or `f.x` of a process from the first stack that has it. A loop that is not running gives 0. */
  member(path: string, ...stacks: (readonly Frame[])[]): number {
    const [name = "", owner = "P"] = path.split(".").reverse();
    const routine = present(this.program.routines.find((each) => each.name === owner));
    const frames = stacks.flat().filter(({ at }) => this.position(at).routine === routine);
    const [value] = frames.flatMap(({ locals, loops }) => {
      const lasting = Object.entries(loops).filter(([loop]) => !this.isWithinStep(Number(loop)));
      return locals[name] ?? lasting.flatMap(([, [current]]) => current?.[name] ?? []);
    });
    return value ?? routine.blanks[name] ?? 0;
  }

  /** True for a `for` that runs within one step. Its name is no member of its process. */
  private isWithinStep(loop: number): boolean {
    return !statementsIn([present(this.position(loop).statement)]).some(takesStep);
  }

  private firstLabelIn(block: Block): number {
    const [first] = block;
    return first?.kind === "while" ? this.firstLabelIn(present(first.blocks[0])) : this.startOf(block);
  }

  initial(): readonly Outcome[] {
    const stacks = this.routines("process").flatMap(({ body, parameters }) => {
      const length = parameters.length > 0 ? this.program.members : 1;
      return Array.from({ length }, (_, at) => [newFrame(this.firstLabelIn(body), { ...PROCESS_LOCALS, i: at + 1 })]);
    });
    const state = { globals: GLOBALS, channel: [], stacks, returns: [] };
    const [init] = this.routines("init");
    return init ? this.runAlone(state, init) : [state];
  }

  steps(state: State): readonly Outcome[] {
    const running = state.stacks.filter((stack) => !this.isDone(stack));
    return [
      ...running.flatMap((stack) => new Branch(this, state, stack).resume()),
      ...this.routines("action").flatMap((action) => this.runAlone(state, action)),
    ];
  }

  crashes(state: State): readonly Outcome[] {
    return state.stacks.flatMap((stack) => {
      const { crash } = this.position(present(stack[0]).at).routine;
      return crash && !this.isDone(stack) ? new Branch(this, state, stack, stack).crash(crash) : [];
    });
  }

  private routines(kind: Routine["kind"]): readonly Routine[] {
    return this.program.routines.filter((each) => each.kind === kind);
  }

  private runAlone(state: State, { body }: Routine): readonly Outcome[] {
    return new Branch(this, state, [newFrame(0)]).runFrom(this.startOf(body));
  }
}

/** One branch of a step. It changes its own copy of the state, and each method runs to the end of the step. */
class Branch {
  private readonly state: State;
  private readonly stack: Frame[];

  constructor(
    private readonly code: Interpreter,
    state: State,
    stack: readonly Frame[],
    /** The stack at the crash, if the step is one. */
    private readonly lost: readonly Frame[] = [],
  ) {
    this.stack = stack.map(copyOf);
    const stacks = state.stacks.map((each) => (each === stack ? this.stack : each));
    this.state = { globals: { ...state.globals }, channel: state.channel, stacks, returns: state.returns };
  }

  private get frame(): Frame {
    return present(this.stack.at(-1));
  }

  private get here(): Position {
    return this.code.position(this.frame.at);
  }

  resume(): readonly Outcome[] {
    this.state.returns = [];
    return this.runFrom(this.frame.at + (this.here.statement?.kind === "label" ? 1 : 0));
  }

  crash(block: Block): readonly Outcome[] {
    this.stack.length = 1;
    this.frame.result = undefined;
    return this.runFrom(this.code.startOf(block));
  }

  runFrom(at: number): readonly Outcome[] {
    this.frame.at = at;
    const { statement } = this.here;
    this.code.record(this.here);
    for (const loop of Object.keys(this.frame.loops).map(Number))
      if (!this.code.around(this.here).some(({ id }) => id === loop)) delete this.frame.loops[loop];
    try {
      return statement ? this.run(statement) : this.leaveBlock();
    } catch (error) {
      if (error instanceof StepError) return ["error"];
      throw error;
    }
  }

  private next(): readonly Outcome[] {
    return this.runFrom(this.frame.at + 1);
  }

  private endStep(): readonly Outcome[] {
    for (const frame of this.stack) frame.temporaries = {};
    return [this.state];
  }

  private enter(block: Block | undefined, names: Values = {}): readonly Outcome[] {
    if (block === undefined) return this.next();
    const branch = new Branch(this.code, this.state, this.stack, this.lost);
    Object.assign(branch.frame.temporaries, names);
    return branch.runFrom(this.code.startOf(block));
  }

  private run(s: Statement): readonly Outcome[] {
    const { read, state, frame } = this;
    switch (s.kind) {
      case "label":
        return this.endStep();
      case "skip":
        return this.next();
      case "goto":
        return this.runFrom(this.code.labelIn(this.here.routine, s.label));
      case "value":
        return this.deliver(s.sink, s.term.value(read));
      case "call":
        return frame.result === undefined ? this.call(s) : this.deliver(s.sink, frame.result);
      case "return":
        return this.return(0);
      case "when":
        return s.condition.value(read) ? this.next() : [];
      case "assert":
        return s.condition.value(read) ? this.next() : ["error"];
      case "send":
        state.channel = [...state.channel, inRange(s.term.value(read))];
        return state.channel.length > CAPACITY ? [] : this.next();
      case "receive": {
        const [first, ...rest] = state.channel;
        state.channel = rest;
        return first === undefined ? [] : this.deliver({ kind: "let", name: s.name }, first);
      }
      case "if":
      case "while":
        return this.enter(s.blocks[s.condition.value(read) ? 0 : 1]);
      case "either":
        return s.blocks.flatMap((block) => this.enter(block));
      case "match": {
        const value = s.term.value(read);
        return this.enter(s.blocks[value === 0 ? 0 : 1], { [s.name]: value });
      }
      case "pick":
        return s.binder.value(read).flatMap((names) => this.enter(s.blocks[0], names));
      case "for":
        return this.iterate(this.here, s.blocks[0], s.binder.value(read));
      case "break":
      case "continue": {
        const loop = present(this.code.around(this.here).find(isLoop));
        return s.kind === "break" ? this.runFrom(loop.id + 1) : this.repeat(loop);
      }
    }
  }

  private leaveBlock(): readonly Outcome[] {
    const { parent } = this.here;
    if (parent === undefined) return this.stack.length > 1 ? this.return(0) : this.endStep();
    return isLoop(parent) ? this.repeat(parent) : this.runFrom(parent.id + 1);
  }

  private repeat(loop: Position): readonly Outcome[] {
    const { id, statement, previous } = loop;
    if (statement?.kind === "for")
      return this.iterate(loop, statement.blocks[0], present(this.frame.loops[id]).slice(1));
    return this.runFrom(previous?.statement?.kind === "label" ? previous.id : id);
  }

  private iterate(
    { id, statement }: Position,
    body: Block | undefined,
    elements: readonly Values[],
  ): readonly Outcome[] {
    if (statement?.kind === "for" && statement.binder.isUnordered && elements.length > 0) {
      const outcomes = elements.map((first) => {
        this.frame.loops[id] = [first, ...elements.filter((each) => each !== first)];
        return this.enter(body);
      });
      this.code.hasBlockedElement ||= outcomes.some(({ length }) => length === 0);
      return outcomes.flat();
    }
    this.frame.loops[id] = elements;
    return this.runFrom(elements.length > 0 ? this.code.startOf(body) : id + 1);
  }

  private call({ callee, args }: Statement & { kind: "call" }): readonly Outcome[] {
    const isProcedure = callee.kind === "procedure";
    const locals: Values = {};
    const references: Record<string, Address> = {};
    for (const [index, { name, kind }] of callee.parameters.entries()) {
      const argument = present(args[index]);
      if ((kind === "var" || kind === "own") && "name" in argument) references[name] = this.addressOf(argument);
      else locals[name] = isProcedure ? inRange(argument.value(this.read)) : argument.value(this.read);
    }
    // A procedure stores the keys that can change, which checks them.
    if (isProcedure) for (const address of Object.values(references)) this.memoryAt(address);
    this.stack.push(newFrame(this.code.startOf(callee.body), locals, references));
    return isProcedure && this.code.pausesAtCalls ? this.endStep() : this.runFrom(this.frame.at);
  }

  private return(result: number): readonly Outcome[] {
    const isProcedure = this.here.routine.kind === "procedure";
    this.stack.pop();
    this.state.returns = [...this.state.returns, { depth: this.stack.length, result }];
    this.frame.result = inRange(result);
    return isProcedure && this.code.pausesAtCalls ? this.endStep() : this.runFrom(this.frame.at);
  }

  private deliver(sink: Sink, value: number): readonly Outcome[] {
    this.frame.result = undefined;
    if (sink.kind === "return") return this.return(value);
    if (sink.kind === "assign") {
      const address = this.addressOf(sink.target);
      this.memoryAt(address)[address.cell] = address.cell.startsWith(UNTYPED) ? value : inRange(value);
    } else if (sink.kind === "local") this.frame.locals[sink.name] = inRange(value);
    else if ("name" in sink) this.frame.temporaries[sink.name] = sink.kind === "typed var" ? inRange(value) : value;
    return this.next();
  }

  private readonly read: Read = (name, key) => {
    if (name.startsWith("P(")) {
      const stack = name.startsWith("P(i).") ? this.stack : present(this.state.stacks[0]);
      return this.code.member(name.slice("P(i).".length), stack === this.stack ? this.lost : [], stack);
    }
    const element = loopValue(this.frame, name);
    if (element !== undefined) return element;
    const address = this.address(name, key);
    return present(this.memoryAt(address)[address.cell]);
  };

  private addressOf({ name, key }: Place): Address {
    return this.address(name, key?.value(this.read));
  }

  private address(name: string, key: number | undefined): Address {
    const cell = key === undefined ? name : `${name}[${key}]`;
    return this.frame.references[name] ?? (cell in GLOBALS ? { cell } : { depth: this.stack.length - 1, cell });
  }

  /** A key that does not exist is an error where its address is used. */
  private memoryAt({ depth, cell }: Address): Values {
    if (depth === undefined) return this.state.globals;
    const { locals, temporaries } = present(this.stack[depth]);
    if (cell in locals) return locals;
    if (cell in temporaries) return temporaries;
    throw new StepError();
  }
}

function isLoop({ statement }: Position): boolean {
  return statement?.kind === "for" || statement?.kind === "while";
}
