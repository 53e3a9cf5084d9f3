import { expect, test } from "vitest";
import { checkForced } from "../../check/lowered/both.js";
import { compareLowered, modelOf } from "../random/compare-lowered.js";

/* `ENABLED` inside an instance solves for the variables of that instance: see evaluate/enabled/solved-variables.ts. */

const ACTIONS = [
  "a < 2 /\\ a' = a + 1 /\\ b' = b",
  "a' = 1 /\\ b' = 2 /\\ b < 2",
  "<<a' = 1 /\\ UNCHANGED b>>_vars",
  "<<a' = 1>>_a",
  "<<a' = b /\\ b' = 1>>_Sum",
  "a' = 1 /\\ UNCHANGED vars",
  "UNCHANGED vars /\\ Sum' = 2",
  "a' = 0 /\\ b' = 2 /\\ UNCHANGED Sum",
  "[a' = 0]_a /\\ a' = 1",
  "a' \\in 0..2 /\\ b' \\in 0..a' /\\ Sum' = Sum + 2",
  "\\E n \\in 0..b : Set(a, n) /\\ Table'[1] > Table[1]",
  "\\A n \\in {1, b} : a' = n",
  "a' = b /\\ Count(2)' > Count(2)",
  "LET twice == 2 * a IN twice < 4 /\\ a' = 1 /\\ twice' > twice",
  "IF a = 0 THEN b' = 1 /\\ b' > b ELSE a' = 1 /\\ a' < a",
  "a' = <<b, 1>> /\\ a'[1] = a'[2]",
  "a' \\subseteq 0..b /\\ 1 \\in a'",
  "a' = 0 /\\ CanRise",
  "a' = b /\\ CanRise'",
  "a' = b /\\ (ENABLED (UNCHANGED a /\\ a' = 1))'",
];

const moduleOf = (name: string, body: string) => `---- MODULE ${name} ----\nEXTENDS Integers\n${body}\n====`;

/** `x` and `y` take all values of `0..2`. */
function filesOf(abstract: string, body: string, config: string) {
  const helpers = `VARIABLES a, b
vars == <<a, b>>
Sum == a + b
Table == [k \\in 0..1 |-> a + k]
Set(v, n) == v' = n
RECURSIVE Count(_)
Count(n) == IF n = 0 THEN a ELSE Count(n - 1) + 1
CanRise == ENABLED (a' \\in 0..2 /\\ a' > a)`;
  const middle = `VARIABLES p, q
Renamed == INSTANCE Abs WITH a <- q, b <- p
Mapped == INSTANCE Abs WITH a <- (p + q) % 3, b <- q`;
  const root = `VARIABLES x, y
Next == (x' = (x + 1) % 3 /\\ y' = y) \\/ (y' = (y + 1) % 3 /\\ x' = x)
Spec == x = 0 /\\ y = 0 /\\ [][Next]_<<x, y>> /\\ WF_x(Next)`;
  return {
    "Abs.tla": moduleOf("Abs", `${helpers}\n${abstract}`),
    "Mid.tla": moduleOf("Mid", middle),
    "M.tla": moduleOf("M", `${root}\n${body}`),
    "M.cfg": `SPECIFICATION Spec ${config}`,
  };
}

/** Compares the `ENABLED` of each action in each state, and primed on each step. */
function compare(instance: string, prefix: string, actions: readonly string[]) {
  const all = (line: (at: number) => string) => actions.map((_, at) => line(at)).join("\n");
  const abstract = all((at) => `Can${at} == ENABLED (${actions[at]})`);
  const claims = all((at) => `Now${at} == ${prefix}!Can${at}\nLater${at} == [][Now${at}']_<<x, y>>`);
  const config = all((at) => `INVARIANT Now${at} PROPERTY Later${at}`);
  return compareLowered(modelOf(filesOf(abstract, `${instance}\n${claims}`, config)));
}

test.each([
  ["I == INSTANCE Abs WITH a <- y, b <- x", "I"],
  ["I == INSTANCE Abs WITH a <- 2 - x, b <- y", "I"],
  ["I == INSTANCE Abs WITH a <- 1, b <- y", "I"],
  ["I == INSTANCE Abs WITH a <- 0, b <- 1", "I"],
  ["I == INSTANCE Abs WITH a <- x, b <- x", "I"],
  ["I == INSTANCE Abs WITH a <- IF ENABLED (x' = y /\\ x' > x) THEN 1 ELSE 0, b <- y", "I"],
  ["I(n) == INSTANCE Abs WITH a <- (x + n) % 3, b <- n", "\\A n \\in 1..y : I(n)"],
  ["I(v, w) == INSTANCE Abs WITH a <- v, b <- w", "I(x, x)!CanRise = I(2 - y, x)"],
  ["I == INSTANCE Mid WITH p <- x, q <- 2 - y", "I!Renamed"],
  ["I == INSTANCE Mid WITH p <- x, q <- x", "I!Renamed"],
  ["I == INSTANCE Mid WITH p <- x, q <- y", "I!Mapped"],
  ["I == INSTANCE Mid WITH p <- 2 - x, q <- 1", "I!Mapped"],
])("%s, used as %s", (instance, prefix) => {
  expect(compare(instance, prefix, ACTIONS)).toMatchObject({ states: 9, failures: { error: 0, result: 0 } });
});

test.each([
  ["<<x, y>>", ["<<a' = <<1, 1>>>>_a", "UNCHANGED a /\\ a'[1] = 1", "a' = <<b, 0>> /\\ a[1]' = a[1]"]],
  ["[k \\in 0..1 |-> k * x]", ["a' = [a EXCEPT ![1] = b] /\\ (a[1] = 1)'", "a' = <<0>> /\\ (b \\in DOMAIN a')"]],
  ["(0..x) \\cup {2}", ["a' = {b} /\\ (1 \\in a)'", "<<a' = a \\cup {b}>>_a", "UNCHANGED a /\\ b \\in a'"]],
  ["x = 1", ["a' = (b = 1) /\\ a'", "<<a' = TRUE>>_a"]],
])("a primed variable does not have the form of its replacement %s", (replacement, actions) => {
  const compared = compare(`I == INSTANCE Abs WITH a <- (${replacement}), b <- y`, "I", actions);
  expect(compared).toMatchObject({ states: 9, failures: { error: 0, result: 0 } });
});

test.each([
  ["1", "b = 2 /\\ a' > 0"],
  ["2 \\div (2 - x)", "UNCHANGED a"],
])("lowered code fails at an error: a <- %s in %s", (replacement, action) => {
  const compared = compare(`I == INSTANCE Abs WITH a <- ${replacement}, b <- y`, "I", [action]);
  expect(compared).toMatchObject({ failures: { error: expect.toSatisfy((count) => count > 0), result: 0 } });
});

test.each(["y", "2 - x"])("lowered code leaves an omitted variable to the evaluator: a <- %s", (replacement) => {
  const compared = compare(`I == INSTANCE Abs WITH a <- ${replacement}, b <- x`, "I", ["<<a' = 1>>_vars"]);
  expect(compared).toMatchObject({
    failures: { warning: expect.toSatisfy((count) => count > 0), error: 0, result: 0 },
  });
});

/* If the instance were substituted first, the actions of the failing rows would never be enabled. */
test.each([
  ["a <- 0, b <- y", "a' = 1 /\\ b' = b", "fails"],
  ["a <- x, b <- x", "a' = 0 /\\ b' = 1", "fails"],
  ["a <- 1, b <- y", "a' = 1 /\\ b' = b", "holds"],
  ["a <- x + 1, b <- y", "a' = (a % 3) + 1 /\\ UNCHANGED b", "holds"],
])("with %s, weak fairness of %s %s", async (mapping, action, status) => {
  const body = `I == INSTANCE Abs WITH ${mapping}\nFair == I!Fair`;
  const files = filesOf(`Fair == WF_vars(${action})`, body, "PROPERTY Fair");
  expect(await checkForced(() => modelOf(files))).toMatchObject({ status, engine: { isLowered: true } });
});
