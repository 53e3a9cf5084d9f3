import { randomProgram } from "../../../core/language/procedures/random/generator.js";
import { present } from "../../../core/language/procedures/random/interpreter.js";
import {
  type Block,
  CAPACITY,
  type Parameter,
  type Place,
  type Program,
  programText,
  type Routine,
  routineText,
  type Sink,
  type Statement,
  type Term,
} from "../../../core/language/procedures/random/program.js";
import { constant, equal, overV, place, successor, sum } from "../../../core/language/procedures/random/terms.js";
import { oneOf, type Random } from "../../../support/mutations.js";
import {
  type Claim,
  ID,
  IGNORED,
  type Method,
  NONE,
  not,
  ONE,
  type Operation,
  randomArm,
  randomObject,
  remoteObject,
  type SequentialObject,
  TWO,
  type Type,
  V,
  ZERO,
} from "./objects.js";

export interface Spec {
  readonly program: Program;
  /** Without the claims. */
  readonly text: string;
  readonly claims: readonly Claim[];
}

/** Arbitrary control flow, with arbitrary objects for some of its procedures. */
function wildSpec(random: Random): Spec | undefined {
  const program = randomProgram(random, false, false);
  const eligible = program.routines.filter(
    ({ kind, parameters, mayTakeNoStep }) =>
      kind === "procedure" && !mayTakeNoStep && parameters.every((each) => /value|member/.test(each.kind)),
  );
  if (program.mayOffend || eligible.length === 0) return undefined;
  const operations = eligible.map(({ name, parameters, hasResult }) => {
    const values = parameters.flatMap((each) => (each.kind === "value" ? place(each.name) : []));
    const arms = (hasResult ? V.values : [undefined]).map((returns) => ({
      ...randomArm(random, values, false),
      returns,
    }));
    return { name, parameters, arms };
  });
  const subsets = operations.length > 1 ? [operations, [oneOf(random, operations)]] : [operations];
  const claims = subsets.map((subset, at) => ({ name: `L${at}`, type: V, maxPending: undefined, operations: subset }));
  return { program, text: programText(program), claims };
}

/** The ways to implement an object. `racy` and `lagging` are wrong, and `cached` and `remote` often are. */
const DESIGNS = ["atomic", "retrying", "locked", "racy", "cached", "lagging", "remote"] as const;
type Design = (typeof DESIGNS)[number];

/** Returns a function that draws specs of one kind. A limit on their size then favours no kind. */
export function randomFamily(random: Random): () => Spec | undefined {
  if (random(7) === 0) return () => wildSpec(random);
  const design = oneOf<Design>(random, [...DESIGNS, "racy", "remote", "remote"]);
  return () => new Store(random, design).spec();
}

const [STORE, CACHE, LOCK, IN_FLIGHT] = [place("g"), place("h"), place("a", ZERO), place("a", ONE)];
const [SEEN, RESULT, X] = [place("seen"), place("result"), place("x")];
const SKIP: Statement = { kind: "skip" };

const label = (name: string): Statement => ({ kind: "label", name });
const goto = (name: string): Statement => ({ kind: "goto", label: name });
const when = (condition: Term<boolean>): Statement => ({ kind: "when", condition });
const onlyIf = (condition: Term<boolean>, ...block: Block): Statement => ({ kind: "if", condition, blocks: [block] });
const give = (sink: Sink, term: Term): Statement => ({ kind: "value", sink, term });
const assign = (target: Place, term: Term) => give({ kind: "assign", target }, term);
const local = ({ name }: Place, type: Type) => give({ kind: "local", name, type: type.text }, present(type.values[0]));

function call(callee: Routine, args: readonly Term[] = [], sink: Sink = { kind: "drop" }): Statement {
  return { kind: "call", sink, callee, args };
}

function either([first = [], ...rest]: readonly Block[]): Block {
  return rest.length === 0 ? first : [{ kind: "either", blocks: [first, either(rest)] }];
}

function atMost(times: number, counter: Place): Block {
  return [when(not(equal(counter, constant(times)))), assign(counter, successor(counter))];
}

/** Runs a method within one step, on the value in `source`. */
function effect({ arms, branches = arms }: Method, source: Place, keepsResult = true): Block {
  const blocks = branches.map((arm) => [
    arm.when ? when(arm.when) : SKIP,
    ...(arm.returns && keepsResult ? [assign(RESULT, arm.returns)] : []),
    ...(arm.becomes ? [assign(STORE, arm.becomes)] : []),
  ]);
  return [give({ kind: "let", name: "r" }, source), ...either(blocks)];
}

/** The procedures for one method, from the innermost. Each calls the one before it. */
interface Chain {
  readonly method: Method;
  readonly procedures: readonly Routine[];
}

/** An implementation of an object, with clients. */
class Store {
  private readonly routines: Routine[] = [];
  private readonly object: SequentialObject;
  /** The result of a call that gives up. */
  private readonly timeout: Term;

  constructor(
    private readonly random: Random,
    private readonly design: Design,
  ) {
    this.object = design === "remote" ? remoteObject(random) : randomObject(random);
    this.timeout = oneOf(random, [NONE, TWO]);
  }

  spec(): Spec {
    const { random, routines } = this;
    const { type, methods } = this.object;
    const initial = present(type.values[0]);
    this.declare("init", "init", [assign(STORE, initial), assign(CACHE, initial), assign(IN_FLIGHT, ZERO)]);
    const chains = methods.map((method) => this.chain(method));
    const members = oneOf(random, [1, 2, 2]);
    const hasSecond = random(6) < (members === 1 ? 5 : 2);
    this.client("P", true, chains, 1 + random(members === 2 ? 2 : 3) + (members === 1 && !hasSecond ? 2 : 0));
    if (hasSecond) this.client("Q", members === 1 && random(2) === 0, [...chains].reverse(), 1 + random(2));
    const isSymmetric = random(3) > 0;
    const text = `spec Store
type V = 0..2
type Id = ${isSymmetric ? "symmetric " : "1.."}${members}
type Command = Put(value: V) | Clear
type Queue = seq of V max 2
var g: ${type.text} = ${initial.text}
var h: ${type.text} = ${initial.text}
var a: V -> V = [k in V: k]
var crashes: V = 0
var acts: V = 0
channel c of V, fifo, max ${CAPACITY}
${routines.map(routineText).join("\n")}
`;
    const claims = ["L0", ...this.sometimes(5, () => ["L1"])].map((name) => ({
      name,
      type,
      maxPending: [1, 1, 2][random(5)],
      operations: chains.flatMap((chain) => this.operations(chain)),
    }));
    return { program: { members, isSymmetric, mayOffend: false, readsAtCrash: false, routines }, text, claims };
  }

  private sometimes<T>(odds: number, items: () => readonly T[]): readonly T[] {
    return this.random(odds) === 0 ? items() : [];
  }

  /** Returns the earlier routine, if there is one of this name. */
  private declare(kind: Routine["kind"], name: string, body: Block, rest: Partial<Routine> = {}): Routine {
    const earlier = this.routines.find((each) => each.name === name);
    if (earlier) return earlier;
    const routine = { parameters: [], hasResult: false, blanks: {}, mayTakeNoStep: false, ...rest, kind, name, body };
    this.routines.push(routine);
    return routine;
  }

  private helper(name: string, ...body: Block): Statement {
    return call(this.declare("procedure", name, [label("only"), ...body]));
  }

  /** May add a step without an effect. */
  private pause(name: string): Block {
    return this.sometimes(5, () => (this.random(2) === 0 ? [label(name), SKIP] : [this.helper("idle", SKIP)]));
  }

  private chain(method: Method): Chain {
    const { name, parameter, result } = method;
    const parameters: Parameter[] = [
      ...this.sometimes<Parameter>(4, () => [{ name: IGNORED, kind: "value" }]),
      ...(parameter ? [{ name: "p", kind: "value", type: parameter.text } as const] : []),
    ];
    const procedure = (suffix: string, locals: Block, steps: Block) => {
      const padded = [...locals, ...this.pause("before"), ...steps, ...this.pause("after")];
      const body = result ? [local(RESULT, result), ...padded, give({ kind: "return" }, RESULT)] : padded;
      return this.declare("procedure", name + suffix, body, {
        parameters,
        hasResult: !!result,
        resultType: result?.text,
      });
    };
    const procedures = [procedure("", [local(SEEN, this.object.type)], this.steps(method))];
    while (procedures.length < 3 && this.random(3) === 0) {
      const sink: Sink | undefined = result && { kind: "assign", target: RESULT };
      const inner = call(
        present(procedures.at(-1)),
        parameters.map((each) => place(each.name)),
        sink,
      );
      procedures.push(procedure(String(procedures.length), [], [inner]));
    }
    return { method, procedures };
  }

  private steps(method: Method): Block {
    const isReader = method.arms.every(({ becomes }) => becomes === undefined);
    const atomic = (source: Place) => [label("work"), ...effect(method, source)];
    const load = [label("load"), assign(SEEN, STORE)];
    const refresh = assign(CACHE, STORE);
    switch (this.design) {
      case "atomic":
        return atomic(STORE);
      case "retrying":
        return [...load, label("work"), onlyIf(not(equal(SEEN, STORE)), goto("load")), ...effect(method, SEEN)];
      case "racy":
        return [...load, ...atomic(SEEN)];
      case "locked":
        if (this.random(3) === 0) return atomic(STORE);
        return [
          this.helper("lock", ...atMost(1, LOCK)),
          ...load,
          ...atomic(SEEN),
          this.helper("unlock", assign(LOCK, ZERO)),
        ];
      case "cached":
        if (!isReader) return [...atomic(STORE), this.helper("refresh", refresh)];
        return [label("work"), ...either([effect(method, CACHE), effect(method, STORE)])];
      case "lagging":
        this.declare("action", "Refresh", [refresh]);
        return atomic(isReader ? CACHE : STORE);
      case "remote":
        return isReader ? atomic(STORE) : this.request(method);
    }
  }

  /** A server applies the request, possibly after its timeout, and in some specs twice. */
  private request(method: Method): Block {
    const send: Statement = { kind: "send", term: place("p") };
    const endings = [
      [assign(IN_FLIGHT, sum(IN_FLIGHT, TWO))],
      ...this.sometimes(3, () => [[...atMost(1, place("acts")), send]]),
    ];
    this.declare("action", "Serve", [
      { kind: "receive", name: "p" },
      ...effect(method, STORE, false),
      ...either(endings),
    ]);
    const giveUp = give({ kind: "return" }, this.timeout);
    const ask = either([[send, assign(IN_FLIGHT, successor(IN_FLIGHT))], ...this.sometimes(3, () => [[giveUp]])]);
    return [
      label("ask"),
      ...ask,
      label("wait"),
      ...either([[when(equal(IN_FLIGHT, ZERO)), assign(RESULT, ZERO)], [giveUp]]),
    ];
  }

  /** The other procedures of the chain are wrappers or helpers. A few arms get a mistake. */
  private operations({ method, procedures }: Chain): readonly Operation[] {
    const { random } = this;
    const arms = method.arms.flatMap((arm) => {
      if (method.name === "add" && random(4) === 0) return { becomes: successor(place("r")) };
      if (method.result === V && random(10) === 0) return { ...arm, pending: method.parameter ? place("p") : ONE };
      if (method.name !== "post") return arm;
      if (random(4) > 0) return { ...arm, pending: this.timeout };
      return [arm, { ...arm, becomes: undefined, returns: this.timeout }];
    });
    const chosen = new Set([oneOf(random, procedures), oneOf(random, procedures)]);
    return [...chosen].map(({ name, parameters }) => ({ name, parameters, arms }));
  }

  private client(name: string, hasParameter: boolean, all: readonly Chain[], length: number): void {
    const { random } = this;
    const chains = all.filter(({ method }) => hasParameter || method.parameter !== ID);
    const body = Array.from({ length }, (_, at): Block => {
      const usual = present(at === 0 ? chains[0] : all.find(({ method }) => method === this.object.methods.at(-1)));
      const request = this.use(random(3) > 0 ? usual : oneOf(random, chains));
      const start = at === 0 || random(3) === 0 ? [label(`l${at}`)] : [];
      if (random(6) === 0) return [...start, ...either([[request], [this.use(oneOf(random, chains))]])];
      if (at === length - 1 && random(12) === 0)
        return [...start, SKIP, { kind: "while", condition: constant(true), blocks: [[request]] }];
      const binder = random(4) === 0 ? overV("j") : { text: "j in 1..2", value: () => [{ j: 1 }, { j: 2 }] };
      return [...start, random(6) === 0 ? { kind: "for", binder, blocks: [[request]] } : request];
    });
    const crash = this.sometimes(3, () => [
      ...atMost(oneOf(random, [1, 1, 2]), place("crashes")),
      ...this.sometimes(4, () => [assign(STORE, CACHE)]),
      ...this.sometimes(2, () => [this.use(oneOf(random, chains))]),
      goto(oneOf(random, ["done", "l0"])),
    ]);
    const parameters: Parameter[] = hasParameter ? [{ name: "i", kind: "member" }] : [];
    this.declare("process", name, body.flat(), { parameters, crash: crash.length > 0 ? crash : undefined });
  }

  private use({ method, procedures }: Chain): Statement {
    const { random } = this;
    const callee = random(6) > 0 ? present(procedures.at(-1)) : oneOf(random, procedures);
    const args = callee.parameters.map(({ name }) =>
      oneOf(random, present(name === "p" ? method.parameter : V).values),
    );
    return call(callee, args, method.result === V && random(3) === 0 ? { kind: "assign", target: X } : undefined);
  }
}
