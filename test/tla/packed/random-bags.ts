import { oneOf, seeded } from "../../support/mutations.js";

/*
 * Random modules that send and receive through a bag `b`, in the forms that real specs use. The actions share guards.
 * Counts of 0 and missing keys make some of them fail.
 */

const DEFINITIONS = String.raw`VARIABLES b, t, n
K == 1..2
M(x, y) == [to |-> x, v |-> y]
With(m, B) == IF m \in DOMAIN B THEN [B EXCEPT ![m] = (B[m] % 2) + 1] ELSE B @@ (m :> 1)
Spent(m, B) == IF m \in DOMAIN B THEN [B EXCEPT ![m] = @ \div 2] ELSE B
Init == b \in {<<>>, M(1, 1) :> 2} /\ t \in [K -> K] /\ n = 1`;

export function randomBags(seed: number): string {
  const random = seeded(Math.imul(seed + 1, 0x9e3779b1) >>> 0);
  const of = (...choices: string[]) => oneOf(random, choices);
  const number = () => of("1", "2", "n", "t[1]", "m.v", "m.to", "t[m.to]");
  const message = () => of("m", `M(${number()}, ${number()})`);
  const bag = (depth: number): string => {
    if (depth === 0) return "b";
    const [inner, key] = [`(${bag(depth - 1)})`, message()];
    return of(
      `With(${key}, ${inner})`,
      `With(${key}, ${inner})`,
      `Spent(${key}, ${inner})`,
      `${inner} (+) SetToBag({${key}})`,
      `SetToBag({${key}, m}) (+) ${inner}`,
      `${inner} (-) SetToBag({${key}})`,
      `(${key} :> ${number()}) @@ ${inner}`,
      `${inner} @@ (${key} :> ${number()})`,
      `${of("BagAdd", "BagRemove", "BagRemoveAll")}(${inner}, ${key})`,
    );
  };
  const test = (subject: string) =>
    of(
      `${message()} ${of("\\in", "\\notin")} DOMAIN (${subject})`,
      `CopiesIn(${message()}, ${subject}) # 1`,
      `Cardinality(DOMAIN (${subject})) # ${number()}`,
    );
  const guard = () => of("CopiesIn(m, b) > 0", "m.v = 1", "t[m.to] = m.v", "n = 1", "TRUE", test(bag(random(2))));
  const action = () =>
    `\\E m \\in ${of("DOMAIN b", "DOMAIN b", "[to : K, v : {2}]")} : ${guard()} /\\ ${guard()}
    /\\ b' = ${bag(1 + random(2))} /\\ t' = [t EXCEPT ![m.to] = ${number()}] /\\ n' = IF ${test("b'")} THEN 1 ELSE 2`;
  return `${DEFINITIONS}
${[0, 1, 2, 3, 4].map((at) => `A${at} == ${action()}`).join("\n")}
Next == A0 \\/ A1 \\/ A2 \\/ A3 \\/ A4
Inv == \\A m \\in DOMAIN b : ${test("b")} \\/ t[m.to] = n`;
}
