import { oneOf, type Random } from "../../../../support/mutations.js";
import { lostNames } from "./lost-names.js";
import {
  type Block,
  type Parameter,
  type Place,
  type Program,
  type Routine,
  type Sink,
  type Statement,
  type Term,
  UNTYPED,
  type Values,
} from "./program.js";
import { binder, comparison, constant, equal, overId, overV, place, plusG, successor, sum } from "./terms.js";

/* Draws programs that keep all rules of the language. Some break one: code in a step of another body must be private. */

interface Name {
  readonly name: string;
  /** For `m`, the name of a loop over `Id` in place of `i`. */
  readonly key?: string;
  readonly isAssignable?: boolean;
  readonly isTemporary?: boolean;
  readonly isShared?: boolean;
}

interface Loop {
  /** True if the start of an iteration may run in a step of another body. */
  readonly acceptsGuests: boolean;
  readonly breaks: Flow[];
}

/** The facts about all paths to a point of a body. */
interface Flow {
  names: readonly Name[];
  /** True if the point may be reached in a step of another body. */
  isGuest: boolean;
  callNeedsLabel: boolean;
  roundNeedsLabel: boolean;
  hasJumped: boolean;
  readonly isWithinStep: boolean;
  readonly depth: number;
  readonly loop: Loop | undefined;
  readonly fors: readonly Loop[];
}

interface Plan {
  readonly random: Random;
  readonly routines: Routine[];
  readonly hasErrors: boolean;
  readonly hasChannel: boolean;
  readonly hasCrash: boolean;
  readonly loopsOverId: boolean;
  /** The member whose calls and loops `on crash` reads. */
  readonly readAtCrash: "P(i)" | "P(1)" | undefined;
  /** True if the action reads locals of `P(1)`. */
  readonly isObserved: boolean;
  readonly mayOffend: boolean;
  hasOffended: boolean;
}

export function randomProgram(random: Random, readsAtCrash = false, loopsOverId = false): Program {
  const members = random(3) === 0 || loopsOverId ? 2 : 1;
  const isSymmetric = loopsOverId || (members === 2 && random(3) > 0);
  const plan: Plan = {
    random,
    routines: [],
    loopsOverId,
    hasErrors: random(4) === 0,
    hasChannel: random(4) === 0,
    hasCrash: random(3) === 0 || readsAtCrash,
    readAtCrash: readsAtCrash ? oneOf(random, ["P(i)", "P(i)", isSymmetric ? "P(i)" : "P(1)"] as const) : undefined,
    isObserved: !isSymmetric && random(4) === 0,
    mayOffend: random(3) === 0 && !readsAtCrash,
    hasOffended: false,
  };
  const add = (kind: Routine["kind"], name: string) => plan.routines.push(new Writer(plan, kind, name).routine());
  if (random(2) === 0) add("def", "Macro");
  for (let count = 1 + random(4 - members); count > 0; count--) add("procedure", `f${count}`);
  add("process", "P");
  if (members === 1 && random(3) === 0) add("process", "Q");
  if (plan.isObserved || random(4) === 0) add("action", "Act");
  if (random(6) === 0) add("init", "init");
  const mayOffend = plan.hasOffended || plan.readAtCrash === "P(1)";
  return { members, isSymmetric, mayOffend, readsAtCrash, routines: plan.routines };
}

function assignment(target: Place, term: Term): Statement {
  return { kind: "value", sink: { kind: "assign", target }, term };
}

function onlyOnce(counter: string): Block {
  return [{ kind: "when", condition: equal(place(counter), constant(0)) }, assignment(place(counter), constant(1))];
}

function endTemporaries(flow: Flow): void {
  flow.names = flow.names.filter(({ isTemporary }) => !isTemporary);
}

function join(flow: Flow, branches: readonly Flow[]): void {
  const ends = branches.filter(({ hasJumped }) => !hasJumped);
  flow.names = flow.names.filter((name) => ends.every(({ names }) => names.includes(name)));
  flow.hasJumped = ends.length === 0;
  for (const fact of ["isGuest", "callNeedsLabel", "roundNeedsLabel"] as const)
    flow[fact] = ends.some((end) => end[fact]);
}

/** Writes one routine. Each method that returns statements moves its `flow` past them. */
class Writer {
  private readonly random: Random;
  private readonly hasResult: boolean;
  private readonly hasSteps: boolean;
  private readonly parameters: Parameter[] = [];
  private readonly blanks: Values = {};
  private readonly labels = new Map<string, readonly Loop[]>();
  private readonly gotos = new Map<{ label: string }, readonly Loop[]>();
  private lost: readonly Term[] = [];
  private mayTakeNoStep = false;
  private names = 0;
  /** The number of further statements that may have blocks or calls. */
  private budget = 4;

  constructor(
    private readonly plan: Plan,
    private readonly kind: Routine["kind"],
    private readonly name: string,
  ) {
    this.random = plan.random;
    this.hasResult = kind === "procedure" && this.random(3) > 0;
    this.hasSteps = kind === "procedure" || kind === "process";
    if (name === "P" || (kind === "procedure" && this.oneIn(4))) this.parameters.push({ name: "i", kind: "member" });
    const count = kind === "procedure" ? this.random(4) : kind === "def" ? 2 : 0;
    for (let at = 0; at < count; at++)
      this.parameters.push({ name: `p${at}`, kind: oneOf(this.random, ["value", "value", "var", "var", "own"]) });
  }

  routine(): Routine {
    const { kind, name, parameters, hasResult, blanks } = this;
    const flow = this.start();
    const body = [...this.opening(flow), ...this.block(flow, name === "Q" ? 1 : 2 + this.random(3))];
    const hasCrash = name === "P" && this.plan.hasCrash;
    // A process cannot crash at `done`, so a pause before it would add a crash.
    if (flow.callNeedsLabel || hasCrash || (kind === "procedure" && this.labels.size === 0 && flow.hasJumped))
      body.push(this.label(flow));
    // A visible last step shows whether anything can come between it and the code after the call.
    if (kind === "procedure" && !flow.hasJumped && !flow.isGuest && this.oneIn(2))
      body.push(assignment(place("g"), sum(place("g"), constant(1))));
    if (hasResult && !flow.hasJumped) body.push(...this.return(flow));
    const crash = hasCrash ? this.crash(body) : undefined;
    for (const [jump, fors] of this.gotos) {
      const targets = [...this.labels].filter(([, around]) => around.every((loop) => fors.includes(loop)));
      jump.label = kind === "process" && !hasCrash && this.oneIn(4) ? "done" : oneOf(this.random, targets)[0];
    }
    return { kind, name, parameters, hasResult, blanks, body, crash, mayTakeNoStep: this.mayTakeNoStep };
  }

  private oneIn(count: number): boolean {
    return this.random(count) === 0;
  }

  private start(): Flow {
    const names: Name[] = ["g", "h", "a"].map((name) => ({ name, isAssignable: true, isShared: true }));
    for (const { name, kind } of this.parameters) {
      const isShared = kind === "var" || kind === "member";
      names.push({ name: kind === "member" ? "m" : name, isAssignable: kind !== "value", isShared });
      if (kind === "value") this.blanks[name] = 0;
    }
    if (this.kind === "process") {
      const { hasCrash, isObserved } = this.plan;
      names.push({ name: "b", isAssignable: true, isShared: hasCrash }, { name: "x", isAssignable: true });
      names.push({ name: "y", isAssignable: true, isShared: hasCrash || isObserved });
    }
    const isCalled = this.kind === "procedure";
    const facts = { isGuest: isCalled, callNeedsLabel: isCalled, roundNeedsLabel: false, hasJumped: false };
    return { ...facts, names, isWithinStep: !this.hasSteps, depth: 0, loop: undefined, fors: [] };
  }

  private opening(flow: Flow): Block {
    if (this.kind === "process") return [this.label(flow), ...(this.oneIn(2) ? this.call(flow, "procedure") : [])];
    if (this.kind === "action")
      return [...onlyOnce("acts"), ...(this.plan.isObserved ? [assignment(place("acts"), place("P(1).y"))] : [])];
    if (this.kind !== "procedure") return [];
    const locals = Array.from({ length: this.random(3) }, (_, at): Statement => {
      const name = `v${at}`;
      const source = this.atom(flow);
      const term = "name" in source ? this.mayExceed(source) : source;
      this.blanks[name] = "name" in source ? 0 : Number(source.text);
      flow.names = [...flow.names, { name, isAssignable: true }];
      return { kind: "value", sink: { kind: "local", name }, term };
    });
    return [...locals, this.oneIn(2) ? this.label(flow) : { kind: "skip" }];
  }

  private crash(body: Block): Block {
    const flow = this.start();
    this.budget = 1;
    const opening = [...onlyOnce("crashes"), assignment(place("x"), constant(0)), assignment(place("h"), place("y"))];
    const { readAtCrash } = this.plan;
    if (readAtCrash) this.lost = lostNames(readAtCrash, { name: this.name, body, blanks: {} });
    if (this.lost.length > 0)
      opening.push(...this.useLost(flow), ...(this.oneIn(2) ? this.for(flow) : this.compound(flow)));
    return [...opening, ...this.block(flow, this.random(3)), ...(flow.hasJumped ? [] : this.goto(flow))];
  }

  private useLost({ isGuest }: Flow): Block {
    if (this.lost.length === 0 || isGuest) return [];
    const term = oneOf(this.random, this.lost);
    if (this.oneIn(4)) return [{ kind: "when", condition: comparison(this.random, term, constant(1)) }];
    return [assignment(place("h"), sum(place("h"), term))];
  }

  /** True if the next piece of code may use shared names, or block. A program offends at most once. */
  private mayShare({ isGuest }: Flow): boolean {
    if (!isGuest) return true;
    if (!this.plan.mayOffend || this.plan.hasOffended || !this.oneIn(16)) return false;
    this.plan.hasOffended = true;
    return true;
  }

  private usable(flow: Flow): readonly Name[] {
    const mayShare = this.mayShare(flow);
    return flow.isGuest ? flow.names.filter(({ isShared = false }) => isShared === mayShare) : flow.names;
  }

  /** Prefers the latest names. */
  private place(flow: Flow, names: readonly Name[], mayMiss = false): Place | undefined {
    if (names.length === 0) return undefined;
    const { name, key: id = "i" } = oneOf(this.random, this.oneIn(2) ? names.slice(-2) : names);
    if (name === "m") return place(name, place(id));
    if (name !== "a" && name !== "b") return place(name);
    const key = this.atom(flow);
    // A stored key is checked at the call, and any other where it is used. A global is certain to be stored.
    const isStored = key.text === "g" || key.text === "h";
    return place(name, mayMiss && isStored ? this.mayExceed(key) : key);
  }

  private atom(flow: Flow): Term {
    if (this.lost.length > 0 && !flow.isGuest && this.oneIn(2)) return oneOf(this.random, this.lost);
    return (this.oneIn(6) ? undefined : this.place(flow, this.usable(flow))) ?? constant(this.random(3));
  }

  private mayExceed(term: Term): Term {
    return this.plan.hasErrors && "name" in term && this.oneIn(3) ? successor(term) : term;
  }

  private term(flow: Flow): Term {
    const atom = this.atom(flow);
    if (this.oneIn(10) && this.mayShare(flow)) return plusG(atom);
    return this.oneIn(2) ? this.mayExceed(atom) : sum(atom, this.oneIn(2) ? constant(1) : this.atom(flow));
  }

  private condition(flow: Flow): Term<boolean> {
    return comparison(this.random, this.atom(flow), this.oneIn(3) ? this.atom(flow) : constant(this.random(2)));
  }

  private declare(flow: Flow, prefix: string, isAssignable = false): string {
    const name = `${prefix}${this.names++}`;
    flow.names = [...flow.names, { name, isAssignable, isTemporary: true }];
    return name;
  }

  private label(flow: Flow): Statement {
    const name = `l${this.labels.size}`;
    this.labels.set(name, flow.fors);
    endTemporaries(flow);
    Object.assign(flow, { isGuest: false, callNeedsLabel: false, roundNeedsLabel: false, hasJumped: false });
    return { kind: "label", name };
  }

  private block(flow: Flow, length = 1 + this.random(3)): Statement[] {
    const statements: Statement[] = [];
    for (let count = 0; count < length && !flow.hasJumped; count++) {
      if (!flow.isWithinStep && this.oneIn(flow.isGuest ? 3 : 5)) statements.push(this.label(flow));
      const isCompound = flow.depth < 3 && this.oneIn(2) && this.budget-- > 0;
      statements.push(...(isCompound ? this.compound(flow) : this.simple(flow)));
    }
    return statements;
  }

  private simple(flow: Flow): Block {
    if (this.oneIn(flow.loop ? 3 : 12)) return this.conditionalJump(flow);
    if (this.oneIn(6) && this.mayShare(flow)) return this.call(flow, "def");
    if (this.kind !== "init" && this.kind !== "def") {
      if (this.plan.hasErrors && this.oneIn(12)) return [{ kind: "assert", condition: this.condition(flow) }];
      if (this.oneIn(16) && this.mayShare(flow)) return [{ kind: "when", condition: this.condition(flow) }];
      if (this.plan.hasChannel && this.oneIn(3) && this.mayShare(flow)) {
        if (this.oneIn(3)) return [{ kind: "receive", name: this.declare(flow, "n") }];
        return [{ kind: "send", term: sum(this.atom(flow), constant(1)) }];
      }
    }
    const term = this.term(flow);
    const sink = this.sink(flow);
    return [{ kind: "value", term, sink }, ...("name" in sink && this.oneIn(2) ? this.simple(flow) : [])];
  }

  private sink(flow: Flow): Sink {
    const targets = this.oneIn(3) ? [] : this.usable(flow).filter(({ isAssignable }) => isAssignable);
    const target = this.place(flow, targets);
    if (target) return { kind: "assign", target };
    const kind = oneOf(this.random, ["let", "var", "typed var"] as const);
    return { kind, name: this.declare(flow, kind === "var" ? UNTYPED : "t", kind !== "let") };
  }

  private compound(flow: Flow): Block {
    if (!flow.isWithinStep && this.callees("procedure").length > 0 && this.random(5) < 2)
      return this.call(flow, "procedure");
    if (this.oneIn(2)) return flow.isWithinStep || this.random(5) < 3 ? this.for(flow) : this.while(flow);
    const first = { ...flow, depth: flow.depth + 1 };
    const second = { ...first };
    const branch = (inner: Flow) => [
      ...this.block(inner),
      ...(!inner.hasJumped && this.oneIn(4) ? this.jump(inner) : []),
    ];
    const blocks = (...flows: Flow[]) => {
      const all = flows.map(branch);
      join(flow, flows);
      return all;
    };
    const kind = oneOf(this.random, ["if", "either", "match", "pick"] as const);
    if (kind === "either") return [{ kind, blocks: blocks(first, second) }];
    if (kind === "match")
      return [{ kind, term: this.term(flow), name: this.declare(second, "n"), blocks: blocks(first, second) }];
    if (kind === "pick" && this.mayShare(flow))
      return [
        {
          kind,
          binder: binder(this.random, this.declare(first, "n"), () => this.atom(flow), false),
          blocks: blocks(first),
        },
      ];
    return [{ kind: "if", condition: this.condition(flow), blocks: blocks(first, second) }];
  }

  private callees(kind: "def" | "procedure"): readonly Routine[] {
    const hasMember = (parameters: readonly Parameter[]) => parameters[0]?.kind === "member";
    return this.plan.routines.filter(
      (each) => each.kind === kind && (hasMember(this.parameters) || !hasMember(each.parameters)),
    );
  }

  private call(flow: Flow, kind: "def" | "procedure"): Block {
    const callees = this.callees(kind);
    if (callees.length === 0) return [{ kind: "skip" }];
    const callee = oneOf(this.random, this.oneIn(2) ? callees.slice(-1) : callees);
    const places = flow.names.filter(
      ({ isAssignable, isTemporary }) => isAssignable && (kind === "def" || !isTemporary),
    );
    const args = callee.parameters.flatMap((parameter) => {
      if (parameter.kind === "member") return place("i");
      if (parameter.kind === "value") return this.term(flow);
      const mayBeShared = parameter.kind === "var" || kind === "def" || this.mayShare({ ...flow, isGuest: true });
      const allowed = places.filter(({ isShared }) => mayBeShared || !isShared);
      return this.place(flow, mayBeShared && this.oneIn(3) ? [{ name: "a" }] : allowed, true) ?? [];
    });
    if (args.length < callee.parameters.length) return [{ kind: "skip" }];
    if (kind === "def") return [{ kind: "call", callee, args, sink: { kind: "drop" } }];
    endTemporaries(flow);
    this.mayTakeNoStep ||= flow.callNeedsLabel && callee.mayTakeNoStep;
    flow.roundNeedsLabel &&= callee.mayTakeNoStep;
    flow.callNeedsLabel = false;
    flow.isGuest = true;
    flow.hasJumped = callee.hasResult && this.hasResult && this.oneIn(3);
    if (flow.hasJumped) return [{ kind: "call", callee, args, sink: { kind: "return" } }];
    const sink: Sink = callee.hasResult && !this.oneIn(6) ? this.sink(flow) : { kind: "drop" };
    return [{ kind: "call", callee, args, sink }, ...("name" in sink ? this.simple(flow) : []), ...this.offence(flow)];
  }

  /** Sometimes returns a statement that must not follow a return. These are too rare among the others. */
  private offence(flow: Flow): Block {
    const { mayOffend, hasOffended, hasCrash, isObserved } = this.plan;
    if (!mayOffend || hasOffended || this.name !== "P") return [];
    this.plan.hasOffended = true;
    if (hasCrash || isObserved) return [assignment(place("y"), sum(place("y"), constant(1)))];
    return [{ kind: "when", condition: this.condition(flow) }];
  }

  private for(flow: Flow): Block {
    const isWithinStep = flow.isWithinStep || this.oneIn(3);
    const name = `j${flow.fors.length}`;
    // Only a name with a single declared type can be read from outside.
    const isReadable = this.plan.readAtCrash !== undefined && !isWithinStep;
    const isOverId = this.plan.loopsOverId && !isWithinStep && !this.oneIn(4);
    const key = `id${flow.fors.length}`;
    const ordered = () => (isReadable ? overV(name) : binder(this.random, name, () => this.atom(flow), true));
    const omitted = isOverId && !flow.isGuest && this.oneIn(3) ? this.atom(flow) : undefined;
    const elements = isOverId ? overId(this.random, key, omitted) : ordered();
    const loop: Loop = { acceptsGuests: isWithinStep || this.oneIn(2), breaks: [] };
    if (!isWithinStep) {
      endTemporaries(flow);
      flow.isGuest ||= loop.acceptsGuests;
      this.mayTakeNoStep ||= flow.callNeedsLabel;
    }
    const names = [...flow.names, isOverId ? { name: "m", key, isAssignable: true, isShared: true } : { name }];
    const inner = { ...flow, names, isWithinStep, loop, fors: [...flow.fors, loop], roundNeedsLabel: !isWithinStep };
    const labels = this.labels.size;
    const body = this.loopBody(inner);
    if (!isWithinStep && inner.hasJumped && this.labels.size === labels) body.push(this.label(inner));
    flow.isGuest ||= loop.breaks.some(({ isGuest }) => isGuest);
    flow.callNeedsLabel &&= isWithinStep || loop.breaks.some(({ callNeedsLabel }) => callNeedsLabel);
    return [{ kind: "for", binder: elements, blocks: [body] }];
  }

  private while(flow: Flow): Block {
    const hasLabel = this.oneIn(2);
    const head = hasLabel ? [this.label(flow)] : [];
    const loop: Loop = { acceptsGuests: hasLabel || this.oneIn(2), breaks: [] };
    endTemporaries(flow);
    flow.isGuest ||= loop.acceptsGuests && !hasLabel;
    const isEndless = this.oneIn(3);
    const condition = isEndless ? constant(true) : this.condition(flow);
    const inner = { ...flow, loop, roundNeedsLabel: !hasLabel };
    const body = this.loopBody(inner, isEndless);
    if (!hasLabel && inner.hasJumped) body.push(this.label(inner));
    const { roundNeedsLabel } = flow;
    join(flow, isEndless ? loop.breaks : [{ ...flow }, ...loop.breaks]);
    flow.roundNeedsLabel = roundNeedsLabel;
    return [...head, { kind: "while", condition, blocks: [body] }];
  }

  private loopBody(flow: Flow, needsExit = false): Statement[] {
    const body = [...this.useLost(flow), ...this.block(flow)];
    if (needsExit && !flow.hasJumped) body.push(...this.conditionalJump(flow));
    return flow.hasJumped ? body : [...body, ...this.endRound(flow)];
  }

  private endRound(flow: Flow): Block {
    return flow.roundNeedsLabel || (flow.isGuest && !flow.loop?.acceptsGuests) ? [this.label(flow)] : [];
  }

  private conditionalJump(flow: Flow): Block {
    return [{ kind: "if", condition: this.condition(flow), blocks: [this.jump({ ...flow })] }];
  }

  private jump(flow: Flow): Block {
    if (this.kind === "procedure" && !flow.callNeedsLabel && this.oneIn(3)) return this.return(flow);
    const hasTarget = [...this.labels.values()].some((fors) => fors.length === 0);
    if (hasTarget && this.oneIn(flow.loop ? 5 : 2)) return this.goto(flow);
    if (flow.loop === undefined) return [{ kind: "skip" }];
    const kind = oneOf(this.random, ["break", "continue"] as const);
    const before = kind === "continue" ? this.endRound(flow) : [];
    if (kind === "break") flow.loop.breaks.push({ ...flow });
    flow.hasJumped = true;
    return [...before, { kind }];
  }

  private return(flow: Flow): Block {
    flow.hasJumped = true;
    if (!this.hasResult) return [{ kind: "return" }];
    const term = this.term(flow);
    return [
      { kind: "value", sink: { kind: "return" }, term: this.plan.hasErrors && this.oneIn(2) ? successor(term) : term },
    ];
  }

  /** The label is drawn once the routine is complete. */
  private goto(flow: Flow): Block {
    const jump = { kind: "goto" as const, label: "" };
    this.gotos.set(jump, flow.fors);
    flow.hasJumped = true;
    return [jump];
  }
}
