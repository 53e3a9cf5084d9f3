import { between, itemsOf, seq, type Value } from "./steps-values-oracle.js";

/* Statements as functions from a state to its branches. `h` is a hash of all that a branch has noted, in order. */

export type Noted = { readonly x: number; readonly h: number; readonly c: Value };
export type Run = (state: Noted) => readonly (Noted | "error")[];
export type Block = readonly [text: string, run: Run];

export const MODULUS = 1009;

/** `wide` has more than 64 bits, so such a value lives in memory. */
export const DECLARATIONS = `
  def Note(noted) { h := (7 * h + noted) mod ${MODULUS} }
  def wide = {a: h * 4000000000, b: h * 4000000000, c: h}
  channel c of 0..2 max 4`;

export const note =
  (value: number): Run =>
  (state) => [{ ...state, h: (7 * state.h + value) % MODULUS }];

export function inTurn(...runs: readonly Run[]): Run {
  const andThen = (outcomes: ReturnType<Run>, run: Run) =>
    outcomes.flatMap((each) => (each === "error" ? [each] : run(each)));
  return (state) => runs.reduce(andThen, [state]);
}

export const anyOf =
  (...runs: readonly Run[]): Run =>
  (state) =>
    runs.flatMap((run) => run(state));

const reading =
  (choose: (state: Noted) => Run): Run =>
  (state) =>
    choose(state)(state);
const failing: Run = () => ["error"];
const [skip, blocked] = [inTurn(), anyOf()];

/** Runs a body for each value, and notes the value afterwards. */
const noting = (values: readonly number[], body: Run) => values.map((value) => inTurn(body, note(value)));

function receiving(body: Run): Run {
  return (state) => {
    const messages = itemsOf(state.c).map(Number);
    const without = (message: number) => seq(messages.toSpliced(messages.indexOf(message), 1));
    return [...new Set(messages)].flatMap((message) => inTurn(body, note(message))({ ...state, c: without(message) }));
  };
}

/** Statements around a block. `v` is a name that is not in use. */
export const CONSTRUCTS: Readonly<Record<string, (body: Block, v: string) => Block>> = {
  when: ([text, run]) => [
    `${text} when h mod 3 > 0`,
    inTurn(
      run,
      reading(({ h }) => (h % 3 > 0 ? skip : blocked)),
    ),
  ],
  assert: ([text, run]) => [
    `${text} assert h mod 4 > 0`,
    inTurn(
      run,
      reading(({ h }) => (h % 4 > 0 ? skip : failing)),
    ),
  ],
  var: ([text, run], v) => [`var ${v} = h ${text} ${v} += 1 Note(${v})`, reading(({ h }) => inTurn(run, note(h + 1)))],
  if: ([text, run]) => [`if h mod 2 == 0 { ${text} }`, reading(({ h }) => (h % 2 === 0 ? run : skip))],
  else: ([text, run]) => [`if x == 1 { Note(2) } else { ${text} }`, reading(({ x }) => (x === 1 ? note(2) : run))],
  match: ([text, run], v) => [
    `match x { 2: { ${text} }, ${v}: { Note(${v}) } }`,
    reading(({ x }) => (x === 2 ? run : note(x))),
  ],
  either: ([text, run]) => [`either { ${text} } or { skip }`, anyOf(run, skip)],
  pick: ([text, run], v) => [
    `pick ${v} in 1..x { ${text} Note(${v}) }`,
    reading(({ x }) => anyOf(...noting(between(1, x), run))),
  ],
  receive: ([text, run], v) => [`receive ${v} from c ${text} Note(${v})`, receiving(run)],
  for: ([text, run], v) => [
    `for ${v} in 1..x { ${text} Note(${v}) }`,
    reading(({ x }) => inTurn(...noting(between(1, x), run))),
  ],
  "for over a node, with a wide name": ([text, run], v) => [
    `for ${v} in {99, x} { let ${v}2 = wide ${text} Note(${v} + ${v}2.c) }`,
    reading(({ x }) => inTurn(...[x, 99].map((value) => reading(({ h }) => inTurn(run, note(value + h)))))),
  ],
};

/** Statements that only stand inside others. */
export const LEAVES: readonly Block[] = [
  [
    "for i, j in 1..x, k in {i} { pick l in j..k + 1 { when l < 3 and l >= k Note(l + 3 * j) } }",
    reading(({ x }) => {
      const choose = (i: number, j: number) => anyOf(...between(Math.max(i, j), 2).map((l) => note(l + 3 * j)));
      return inTurn(...between(1, x).flatMap((i) => between(1, x).map((j) => choose(i, j))));
    }),
  ],
  [
    "for i in 1..2 { either { break } or { continue } or { skip } Note(i) }",
    anyOf(skip, anyOf(skip, skip, note(2)), inTurn(note(1), anyOf(skip, skip, note(2)))),
  ],
  ["for i in powerset({x}) { pick j in 0..size(i) { Note(j) } }", inTurn(note(0), anyOf(note(0), note(1)))],
  [
    "Note(1) send 2 to c receive i from c Note(i)",
    inTurn(note(1), (state) => receiving(skip)({ ...state, c: seq([...itemsOf(state.c), 2]) })),
  ],
  [
    "send 2 to c send 2 to c",
    (state) => (itemsOf(state.c).length > 2 ? [] : [{ ...state, c: seq([...itemsOf(state.c), 2, 2]) }]),
  ],
  [
    "pick i in 1..2 { Note(i) } let old = wide pick j in 1..2 { Note(j) } Note(old.c)",
    inTurn(
      anyOf(note(1), note(2)),
      reading(({ h }) => inTurn(anyOf(note(1), note(2)), note(h))),
    ),
  ],
  ["pick i in 0..1, j in 1..2 div i { Note(j) }", anyOf(failing, note(1), note(2))],
];
