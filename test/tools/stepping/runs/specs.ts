/* Random specs, and an interpreter that takes each of their steps at once. It imports nothing of `src/`. */
import { oneOf, type Random } from "../../../support/mutations.js";

export type Cells = Readonly<Record<"x" | "y", number>>;

/** One way through a step. */
export interface Outcome {
  readonly cells: Cells;
  readonly branches: readonly string[];
  readonly j?: number;
  readonly to?: string;
}

interface Code {
  readonly text: string;
  /** With `isFree`, each condition can be true and false. */
  run(from: Outcome, isFree: boolean): readonly Outcome[];
}

export const LABELS = ["a", "b", "c"];
export const BRANCHES = ["left", "right", "up", "down"];

function inTurn(...codes: readonly Code[]): Code {
  return {
    text: codes.map(({ text }) => text).join("\n"),
    run: (from, isFree) =>
      codes.reduce((all, code) => all.flatMap((each) => (each.to ? each : code.run(each, isFree))), [from]),
  };
}

function assignment(random: Random, hasChoice = false): Code {
  const [cell, added] = [oneOf(random, ["x", "y"]), random(3)];
  return {
    text: `${cell} := (x + y + ${hasChoice ? "j" : added}) mod 3`,
    run: (from) => {
      const value = (from.cells.x + from.cells.y + (hasChoice ? Number(from.j) : added)) % 3;
      return [{ ...from, cells: { ...from.cells, [cell]: value } }];
    },
  };
}

function condition(random: Random) {
  const [x, y] = [random(3), random(3)];
  return random(2) === 0
    ? { text: `x != ${x} or y == ${y}`, isTrue: (cells: Cells) => cells.x !== x || cells.y === y }
    : { text: `x != ${x} and y != ${y}`, isTrue: (cells: Cells) => cells.x !== x && cells.y !== y };
}

function guard(random: Random): Code {
  const { text, isTrue } = condition(random);
  return { text: `when ${text}`, run: (from, isFree) => (isFree || isTrue(from.cells) ? [from] : []) };
}

function jump(random: Random): Code {
  const to = oneOf(random, LABELS);
  return { text: `goto ${to}`, run: (from) => [{ ...from, to }] };
}

function either(random: Random, arm: () => Code): Code {
  const first = random(BRANCHES.length);
  const arms = [first, first + 1].map((at) => ({ name: String(BRANCHES[at % BRANCHES.length]), code: arm() }));
  return {
    text: `either ${arms.map(({ name, code }) => `${name} {\n${code.text}\n}`).join(" or ")}`,
    run: (from, isFree) =>
      arms.flatMap(({ name, code }) => code.run({ ...from, branches: [...from.branches, name] }, isFree)),
  };
}

function pick(random: Random): Code {
  const body = inTurn(assignment(random, true), assignment(random));
  return {
    text: `pick j in {0, 2} {\n${body.text}\n}`,
    run: (from, isFree) => [0, 2].flatMap((j) => body.run({ ...from, j }, isFree)),
  };
}

function conditionalJump(random: Random): Code {
  const [{ text, isTrue }, then] = [condition(random), jump(random)];
  return {
    text: `if ${text} { ${then.text} }`,
    run: (from, isFree) => [
      ...(isFree || isTrue(from.cells) ? then.run(from, isFree) : []),
      ...(isFree || !isTrue(from.cells) ? [from] : []),
    ],
  };
}

export function randomSpec(random: Random, memory: string) {
  // Under `memory`, no wait may follow a write.
  const wait = () => (random(2) === 0 ? [guard(random)] : []);
  const write = () => inTurn(random(2) === 0 ? pick(random) : assignment(random), jump(random));
  const arm = () => inTurn(...wait(), random(4) === 0 ? jump(random) : write());
  const end = () =>
    random(3) === 0 ? inTurn(assignment(random), conditionalJump(random), write()) : either(random, arm);
  const steps = new Map(LABELS.map((label) => [label, inTurn(...wait(), end())]));
  const crash = either(random, () => jump(random));
  const text = `spec Random
    var x: 0..2 = 0
    var y: 0..2 = 0
    process P(i in 0..1) {
      on crash { ${crash.text} }
      ${[...steps].map(([label, code]) => `${label}: ${code.text}`).join("\n")}
    }
    model m { ${memory} }`;
  const outcomes = (label: string, isCrash: boolean, cells: Cells, isFree: boolean): readonly Outcome[] =>
    (isCrash ? crash : steps.get(label))?.run({ cells, branches: [] }, isFree) ?? [];
  return { text, outcomes };
}
