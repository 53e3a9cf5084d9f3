import { expect, test } from "vitest";
import { moduleOf, notesOf } from "../support/branch-notes.js";
import { type Random, seeded } from "../support/mutations.js";
import { useSmallBatches } from "../support/small-batches.js";
import { modelOf } from "../support/spec.js";

/* A step assigns x and then y through random forks, and a last guard reads both. The test runs the trees itself. */

useSmallBatches();

type Tree = number | { readonly kind: "if" | "either"; readonly arms: readonly [Arm, Arm] };

interface Arm {
  /** The arm needs a value below this one, unless it is an `else`. */
  readonly bound: number;
  readonly body: Tree;
}

function treeOf(random: Random, depth: number): Tree {
  if (depth === 0 || (depth < 3 && random(4) === 0)) return random(5);
  const arm = (): Arm => ({ bound: 1 + random(5), body: treeOf(random, depth - 1) });
  return { kind: random(2) === 0 ? "if" : "either", arms: [arm(), arm()] };
}

function run(tree: Tree, value: number, arms: readonly Arm[] = []): { value: number; arms: readonly Arm[] }[] {
  if (typeof tree === "number") return [{ value: tree, arms }];
  const open =
    tree.kind === "if"
      ? [tree.arms[value < tree.arms[0].bound ? 0 : 1]]
      : tree.arms.filter(({ bound }) => value < bound);
  return open.flatMap((arm) => run(arm.body, value, [...arms, arm]));
}

function takenArms(first: Tree, second: Tree): ReadonlySet<Arm> {
  const [taken, states] = [new Set<Arm>(), new Map([[0, { x: 0, y: 0 }]])];
  for (const state of states.values())
    for (const x of run(first, state.x))
      for (const y of run(second, state.y).filter(({ value }) => x.value + value < 6)) {
        states.set(5 * x.value + y.value, { x: x.value, y: y.value });
        for (const arm of [...x.arms, ...y.arms]) taken.add(arm);
      }
  return taken;
}

/** For each arm in the order of the text: true if it is an outermost one that was not taken. */
function areNoted(tree: Tree, taken: ReadonlySet<Arm>, isReached: boolean): boolean[] {
  if (typeof tree === "number") return [];
  return tree.arms.flatMap((arm) => [isReached && !taken.has(arm), ...areNoted(arm.body, taken, taken.has(arm))]);
}

/** Each arm starts a line. `v` is the variable, `G` and `H` are the guards, and `A` and `B` the bodies. */
const FORMS = {
  steps: { leaf: "v := ", if: "\nif G { A }\nelse { B }", either: "either\n{ when G  A } or\n{ when H  B }" },
  tla: { leaf: "v' = ", if: "(IF G\nTHEN TRUE /\\ A\nELSE TRUE /\\ B)", either: "(\n(G /\\ A) \\/\n(H /\\ B))" },
  pluscal: {
    leaf: "v := ",
    if: "\nif (G) { A }\nelse { skip; B }",
    either: "either\n{ await G; A } or\n{ await H; B }",
  },
};

function textOf(tree: Tree, name: string, forms: typeof FORMS.steps): string {
  if (typeof tree === "number") return forms.leaf.replace("v", name) + tree;
  return forms[tree.kind].replace(/\b[GHAB]\b/g, (letter) => {
    const { bound, body } = tree.arms["GA".includes(letter) ? 0 : 1];
    return "GH".includes(letter) ? `${name} < ${bound}` : textOf(body, name, forms);
  });
}

const MODELS = {
  steps: (x: string, y: string) =>
    modelOf(`spec S  var x: 0..4 = 0  var y: 0..4 = 0  action A { ${x}  ${y}  when x + y < 6 }`),
  tla: (x: string, y: string) =>
    moduleOf(`VARIABLE x, y  Init == x = 0 /\\ y = 0  Next == ${x} /\\ ${y} /\\ x' + y' < 6`),
  pluscal: (x: string, y: string) =>
    moduleOf(`(* --algorithm A { variables x = 0, y = 0; { a: while (TRUE) { ${x}; ${y}; await x + y < 6 } } } *)`),
};

const SEEDS = Array.from({ length: Number(process.env.MODULES ?? 12) }, (_, at) => at + 1);

test.each(SEEDS)("all languages and engines name the dead branches of seed %i", async (seed) => {
  const random = seeded(seed);
  const [first, second] = [treeOf(random, 3), treeOf(random, 3)];
  const taken = takenArms(first, second);
  const noted = [first, second].flatMap((tree) => areNoted(tree, taken, taken.size > 0));
  for (const language of ["steps", "tla", "pluscal"] as const) {
    const notes = await notesOf(() =>
      MODELS[language](textOf(first, "x", FORMS[language]), textOf(second, "y", FORMS[language])),
    );
    expect(
      notes.map((note) => Number.parseInt(note, 10)),
      language,
    ).toEqual(noted.flatMap((isNoted, at) => (isNoted ? [at + 2] : [])));
  }
});
