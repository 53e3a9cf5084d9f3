// Specs of any size. growth.mjs measures them, and tests check their verdicts.

const lines = (count, line) => Array.from({ length: count }, (_, at) => line(at)).join("\n");

export const ring = (size) => `spec Ring
var x: 0..${size} = 0
fair action Up { when x < ${size}  x := x + 1 }
fair action Back { when x == ${size}  x := 0 }
`;

/** For the command. `status` is its exit status. */
export const shapes = {
  "a loop as counterexample": {
    command: "check",
    size: 30_000,
    status: 1,
    spec: (size) => `${ring(size)}property P: eventually x > ${size}\n`,
  },
  "a counterexample": {
    command: "check",
    size: 30_000,
    status: 1,
    spec: (size) => `${ring(size)}invariant I: x < ${size}\n`,
  },
  "many models": {
    command: "test",
    size: 300,
    status: 0,
    spec: (size) => `${ring(3)}const N = 1
invariant I: x < 3 + N
${lines(size, (at) => `model m${at} with N = ${1 + (at % 5)} { holds I }`)}
`,
  },
  "one long step": {
    command: "check",
    size: 200,
    status: 0,
    spec: (size) => `${ring(3)}var y: 0..7 = 0
def M {\n${lines(100, () => "y := (y * y) mod 8")}\n}
action Long {\n${lines(size, () => "M")}\n}
invariant I: x < 4
`,
  },
  "many claims": {
    command: "check",
    size: 2000,
    status: 0,
    spec: (size) => `${ring(3)}${lines(size, (at) => `invariant I${at}: x < ${4 + at}`)}\n`,
  },
};

const counter = (statements = "") => `spec Counter
var x: 0..3 = 0
action Up { when x < 3
${statements}
x := x + 1 }
done when x == 3
invariant Low: x < 4
`;

export const elseIfs = (size) =>
  counter(`if x == 9 { skip } ${lines(size, (at) => `else if x == ${at + 4} { x := 3 }`)}`);

export const LONG_LIST = 1000;

/** For the library. All their claims hold. */
export const lists = {
  variables: (size) =>
    counter() + lines(size, (at) => `var v${at}: 0..3 = ${at % 4}\ninvariant I${at}: v${at} + x < 9`),
  constants: (size) => `${counter()}${lines(size, (at) => `const C${at} = ${at}`)}\ninvariant I: x < C8`,
  definitions: (size) => `${counter()}${lines(size, (at) => `def d${at} = x + ${at}`)}\ninvariant I: d1 < 9`,
  invariants: (size) => counter() + lines(size, (at) => `invariant I${at}: x != ${at + 4}`),
  conjuncts: (size) => `${counter()}invariant I: ${lines(size, () => "x <= 3 and")} x < 4`,
  actions: (size) => counter() + lines(size, (at) => `action A${at} { when x == ${at % 3}  x := x + 1 }`),
  processes: (size) => counter() + lines(size, (at) => `process P${at} { L: when x == ${at}  x := 3 }`),
  labels: (size) => `${counter()}process P {\n${lines(size, (at) => `L${at}: skip`)}\n}`,
  statements: (size) => counter(lines(size, () => "x := x + 0")),
  "assignments under `if`": (size) => counter(lines(size, () => "if x < 3 { x := x + 0 }")),
  "`else if`s": elseIfs,
  "branches of one `either`": (size) => counter(`either { skip } ${lines(size, (at) => `or { x := ${at % 3} }`)}`),
  "cases of one `match`": (size) => `${counter()}type T = ${lines(size, (at) => `V${at} |`)} None
var t: T = None
invariant I: match t { ${lines(size, (at) => `V${at}: x < ${at},`)} None: x < 4 }`,
  "fields of a record": (size) => `${counter()}var r: {${lines(size, (at) => `f${at}: 0..3,`)} last: 0..3} =
  {${lines(size, (at) => `f${at}: ${at % 4},`)} last: 0}
invariant I: r.last == 0`,
};
