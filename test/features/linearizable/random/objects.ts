import { present } from "../../../core/language/procedures/random/interpreter.js";
import type { Parameter, Term, Values } from "../../../core/language/procedures/random/program.js";
import { comparison, constant, equal, place, sum } from "../../../core/language/procedures/random/terms.js";
import { oneOf, type Random } from "../../../support/mutations.js";

/* Sequential objects. Each part has its text, and its meaning in JavaScript. */

export interface Arm {
  /** The pattern of the parameter `p`, if it is more than that name. */
  readonly pattern?: { readonly text: string; match(value: number): Values | undefined };
  readonly when?: Term<boolean> | undefined;
  readonly becomes?: Term | undefined;
  readonly returns?: Term | undefined;
  readonly pending?: Term | undefined;
}

export interface Operation {
  readonly name: string;
  readonly parameters: readonly Parameter[];
  readonly arms: readonly Arm[];
}

export interface Type {
  readonly text: string;
  /** An object starts with the first. */
  readonly values: readonly Term[];
}

export interface Claim {
  readonly name: string;
  readonly type: Type;
  readonly maxPending: number | undefined;
  readonly operations: readonly Operation[];
}

/** The name of a parameter that is `_` in all arms. */
export const IGNORED = "ignored";

export function claimText({ name, type, maxPending, operations }: Claim): string {
  const bound = maxPending === undefined ? "" : ` pending max ${maxPending}`;
  const arms = operations.flatMap((operation) => operation.arms.map((arm) => `  ${armText(operation, arm)}`));
  return `linearizable ${name} from r: ${type.text} = ${type.values[0]?.text}${bound} {\n${arms.join(",\n")}\n}\n`;
}

export function armText(operation: Operation, arm: Arm): string {
  const patterns = operation.parameters.map(({ name }) => (name === IGNORED ? "_" : (arm.pattern?.text ?? name)));
  const words = ["when", "becomes", "returns", "pending"] as const;
  const clauses = words.flatMap((word) => (arm[word] ? ` ${word} ${arm[word].text}` : []));
  return `${operation.name}(${patterns.join(", ")})${clauses.join("")}`;
}

/** The interpreter stores only numbers. A negative one stands for an entry of this table. */
const texts: string[] = [];

function encode(text: string): number {
  if (!texts.includes(text)) texts.push(text);
  return -1 - texts.indexOf(text);
}

export function decode(value: number): string {
  return value < 0 ? present(texts[-1 - value]) : String(value);
}

function literal(text: string): Term {
  return { text, value: () => encode(text) };
}

export function not(condition: Term<boolean>): Term<boolean> {
  return { text: `not (${condition.text})`, value: (read) => !condition.value(read) };
}

export const NONE = literal("none");
export const [ZERO, ONE, TWO] = [constant(0), constant(1), constant(2)];
export const V: Type = { text: "V", values: [ZERO, ONE, TWO] };
export const OPTIONAL: Type = { text: "V?", values: [NONE, ...V.values] };
export const ID: Type = { text: "Id", values: [place("i")] };
const POSITIVE: Type = { text: "V", values: [ONE, TWO] };
const OWNER: Type = { text: "Id?", values: [NONE] };
const COMMAND: Type = { text: "Command", values: ["Put(1)", "Put(2)", "Clear"].map(literal) };

export interface Method {
  readonly name: string;
  readonly parameter?: Type;
  readonly result?: Type | undefined;
  readonly arms: readonly Arm[];
  /** The same behaviour without patterns, if the arms have any. */
  readonly branches?: readonly Arm[];
}

export interface SequentialObject {
  readonly type: Type;
  /** The first one changes the object, and the last one observes it. */
  readonly methods: readonly Method[];
}

const [r, p] = [place("r"), place("p")];
const READ: Method = { name: "read", result: V, arms: [{ returns: r }] };

function exactly(term: Term): NonNullable<Arm["pattern"]> {
  return { text: term.text, match: (value) => (decode(value) === term.text ? {} : undefined) };
}

function register(random: Random): SequentialObject {
  const put: Arm["pattern"] = {
    text: "Put(v)",
    match: (value) => (decode(value) === "Clear" ? undefined : { v: Number(decode(value).at(-2)) }),
  };
  const updates: Method[] = [
    { name: "write", parameter: POSITIVE, arms: [{ becomes: p }] },
    { name: "add", parameter: POSITIVE, arms: [{ becomes: sum(r, p) }] },
    { name: "swap", parameter: POSITIVE, result: V, arms: [{ becomes: p, returns: r }] },
    { name: "ticket", result: V, arms: [{ becomes: sum(r, ONE), returns: r }] },
    { name: "toss", arms: [{ becomes: ONE }, { becomes: TWO }] },
    {
      name: "cas",
      parameter: V,
      result: V,
      arms: [
        { when: equal(r, p), becomes: sum(r, ONE), returns: ONE },
        { when: not(equal(r, p)), returns: ZERO },
      ],
    },
    {
      name: "apply",
      parameter: COMMAND,
      arms: [
        { pattern: put, becomes: place("v") },
        { pattern: exactly(literal("Clear")), becomes: ZERO },
      ],
      branches: COMMAND.values.map((command, at) => ({ when: equal(p, command), becomes: constant((at + 1) % 3) })),
    },
    { name: "mix", parameter: V, result: V, arms: [randomArm(random, [p], true), randomArm(random, [p], true)] },
  ];
  return { type: V, methods: [...new Set([oneOf(random, updates), oneOf(random, updates)]), READ] };
}

export function randomArm(random: Random, parameters: readonly Term[], hasResult: boolean): Arm {
  const atom = () => oneOf(random, [...V.values, ...parameters]);
  return {
    when: random(2) === 0 ? comparison(random, r, atom()) : undefined,
    becomes: oneOf(random, [[], [atom()], [sum(r, atom())]])[0],
    returns: hasResult ? oneOf(random, [r, atom()]) : undefined,
  };
}

function queue(): SequentialObject {
  const of = <T>(text: string, value: (list: number[], argument: () => number) => T): Term<T> => ({
    text,
    value: (read) => value(JSON.parse(decode(read("r"))), () => read("p")),
  });
  const isEmpty = of("r == []", (list) => list.length === 0);
  const push: Arm = {
    when: of("len(r) < 2", (list) => list.length < 2),
    becomes: of("append(r, p)", (list, argument) => encode(`[${[...list, argument()]}]`)),
  };
  const pop: Arm = {
    when: not(isEmpty),
    becomes: of("tail(r)", (list) => encode(`[${list.slice(1)}]`)),
    returns: of("head(r)", (list) => present(list[0])),
  };
  return {
    type: { text: "Queue", values: [literal("[]")] },
    methods: [
      { name: "push", parameter: POSITIVE, arms: [push] },
      { name: "pop", result: OPTIONAL, arms: [pop, { when: isEmpty, returns: NONE }] },
    ],
  };
}

/** Its value, its arguments and its results are members of a process. */
function lease(): SequentialObject {
  return {
    type: OWNER,
    methods: [
      { name: "seize", parameter: ID, arms: [{ when: equal(r, NONE), becomes: p }] },
      { name: "steal", parameter: ID, result: OWNER, arms: [{ becomes: p, returns: r }] },
      { ...READ, result: OWNER },
    ],
  };
}

export function randomObject(random: Random): SequentialObject {
  return oneOf(random, [register, register, register, queue, lease])(random);
}

/** An object whose first method needs no answer from a server. */
export function remoteObject(random: Random): SequentialObject {
  const becomes = (value: Term) => (isSum ? sum(r, value) : value);
  const isSum = random(2) === 0;
  const branches = [{ becomes: becomes(p), returns: ZERO }];
  const split = [ONE, TWO].map((value) => ({ pattern: exactly(value), becomes: becomes(value), returns: ZERO }));
  const arms = random(3) === 0 ? split : branches;
  return { type: V, methods: [{ name: "post", parameter: POSITIVE, result: OPTIONAL, arms, branches }, READ] };
}
