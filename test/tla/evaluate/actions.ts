/** A module body with the variables x and y, and the counts that TLC 2026.04 (cc6b616) prints for it. */
export interface ActionCase {
  readonly name: string;
  readonly body: string;
  readonly distinct: number;
  readonly generated: number;
}

const start = "Init == x = 0 /\\ y = 0\n";

function row(name: string, distinct: number, generated: number, body: string): ActionCase {
  return { name, distinct, generated, body: body.includes("Init ==") ? body : start + body };
}

export const actionCases: readonly ActionCase[] = [
  row(
    "an argument is assigned",
    3,
    4,
    String.raw`Set(v, e) == v' = e
Next == Set(x, (x + 1) % 3) /\ Set(y, x')`,
  ),
  row(
    "a LET with a prime is read again in each branch",
    3,
    10,
    String.raw`Next == LET d == 2 * x' IN x' \in 0..2 /\ y' = d`,
  ),
  row(
    "a LET of Init is read again in each branch",
    3,
    6,
    String.raw`Init == LET d == 2 * x IN x \in 0..2 /\ y = d
Next == y = 2 * x /\ UNCHANGED <<x, y>>`,
  ),
  row("a LET is read with and without a prime", 4, 5, String.raw`Next == LET d == x + 1 IN x' = d % 3 /\ y' = d' + d`),
  row(
    "a guard branches for each witness",
    1,
    7,
    String.raw`Next == (x = 0 \/ x < 1) /\ (\E i \in 1..3 : i > x) /\ UNCHANGED <<x, y>>`,
  ),
  row(
    "a guard after all assignments does not branch",
    1,
    2,
    String.raw`Next == UNCHANGED <<x, y>> /\ (x = 0 \/ x < 1)`,
  ),
  row(
    "a universal quantifier assigns",
    4,
    17,
    String.raw`Next == \A i \in 1..2 : LET k == i * 2 IN \E j \in {0, k} : IF i = 1 THEN x' = j ELSE y' = j + k - 4`,
  ),
  row(
    "nested universal quantifiers assign",
    5,
    41,
    String.raw`Next == \A i \in 1..2 : \A j \in 1..2 : \E k \in {i, 3} : j = 1 \/ FALSE => IF i = 1 THEN x' = k ELSE y' = k`,
  ),
  row(
    "a recursive action assigns",
    4,
    17,
    String.raw`RECURSIVE Up(_)
Up(n) == IF n = 0 THEN x' = 0 ELSE x' = n \/ Up(n - 1)
Next == Up(3) /\ y' = y`,
  ),
  row(
    "a recursive operator reads a primed variable",
    3,
    4,
    String.raw`RECURSIVE After(_, _)
After(v, n) == IF n = 0 THEN x' + v ELSE After(v, n - 1)
Next == x' = (x + 1) % 3 /\ y' = After(0, 2)`,
  ),
  row(
    "a subset is assigned",
    4,
    17,
    String.raw`Init == x = {} /\ y = 0
Next == x' \subseteq {1, 2} /\ y' = y`,
  ),
  row(
    "an assigned variable is tested",
    2,
    5,
    String.raw`Next == x' \in 0..3 /\ x' \in {0, 2, 7} /\ y' = 0 /\ UNCHANGED y`,
  ),
  row(
    "ENABLED leaves the assignments around it",
    4,
    5,
    String.raw`Inc == x < 2 /\ x' = x + 1
Next == y' = (IF ENABLED Inc THEN 0 ELSE 1) /\ (Inc \/ (~ENABLED Inc /\ x' = x))`,
  ),
  row(
    "ENABLED is primed",
    3,
    3,
    String.raw`Inc == x < 2 /\ x' = x + 1
Next == Inc /\ y' = IF (ENABLED Inc)' THEN 0 ELSE 1`,
  ),
  row("an angle needs a change", 2, 3, String.raw`Next == <<x' \in 0..1 /\ y' = y>>_x`),
  row("an implication assigns", 2, 3, String.raw`Next == (x = 0 => x' = 1) /\ (x # 0 => x' = 0) /\ y' = y`),
  row(
    "a function of actions assigns",
    3,
    7,
    String.raw`Go[i \in 1..2] == x' = i
Next == \E i \in 1..2 : Go[i] /\ y' = y`,
  ),
  row(
    "a recursive function reads the state",
    3,
    4,
    String.raw`f[n \in 0..2] == IF n = 0 THEN x ELSE f[n - 1] + 1
Next == x' = (x + 1) % 3 /\ y' = f[2] + f'[2] - x - x' - 4`,
  ),
];

export function moduleOf({ body }: Pick<ActionCase, "body">): string {
  return `---- MODULE M ----\nEXTENDS Integers, Sequences\nVARIABLES x, y\n${body}\n====\n`;
}
