import { expect } from "vitest";
import { pigeonhole, type Weighted } from "../../../src/tools/prove/solver/pigeonhole.js";
import { countOf } from "../../../src/tools/prove/terms/count.js";
import { operate } from "../../../src/tools/prove/terms/evaluate.js";
import * as t from "../../../src/tools/prove/terms/term.js";
import { oneOf, seeded } from "../../support/mutations.js";

/* Counts and the pigeonhole axiom against plain counting. A second solver takes the axiom as given, so it cannot. */

const random = seeded(60);
const NUMBERS = [-2, -1, 0, 1, 2, 3, 4, 5, 6, 7];
const [N, p, q] = [t.intVariable("N"), t.intVariable("p"), t.intVariable("q")];
const R = t.functionSymbol("R", ["Int", "Int"], "Bool");
const inRange = (x: t.Term) =>
  t.and(oneOf(random, [t.le(1, x), t.lt(0, x), t.le(p, x)]), random(2) ? t.le(x, N) : t.lt(x, q));

function condition(names: readonly t.Term[], depth: number): t.Term {
  const atom = () => t.add(oneOf(random, [...names, ...names, p, q, 1, N]), oneOf(random, [0, 0, 0, 1, -1]));
  const part = () => condition(names, depth - 1);
  const y = t.intVariable("y");
  const atoms = [() => t.apply(R, [atom(), atom()]), () => t.eq(atom(), atom()), () => t.le(atom(), atom())];
  const compounds = [
    part,
    () => t.not(part()),
    () => t.and(part(), part()),
    () => t.or(part(), part()),
    () => t.exists([y], t.and(inRange(y), condition([...names, y], depth - 1))),
  ];
  return oneOf(random, depth > 0 ? compounds : atoms)();
}

function valueIn(table: readonly boolean[], given: ReadonlyMap<t.Term, number>, term: t.Term): t.Scalar {
  const value = (part: t.Term) => valueIn(table, given, part);
  if (!t.isNode(term)) return term;
  const { operator, operands, symbol } = term;
  if (operator === "variable") return given.get(term) as number;
  if (operator === "forall") return NUMBERS.every((n) => value(t.instantiate(term, [n])));
  if (symbol === undefined) return operate(operator, operands, value);
  const { member } = symbol;
  if (member) return NUMBERS.filter((n) => value(member(operands, n))).length;
  const [a = 0, b = 0] = operands.map(value).map(Number);
  return table[(a * 11 + b + 970) % table.length] === true;
}

export function compareCounts(rounds: number): void {
  let premises = 0;
  for (let round = 0; round < rounds; round++) {
    const table = Array.from({ length: 97 }, () => random(2) === 0);
    const given = new Map<t.Term, number>([N, p, q].map((each) => [each, random(7)]));
    const value = (term: t.Term) => valueIn(table, given, term);
    const sets: Weighted = [0, 1, 2].map(() => {
      const x = t.intVariable("x");
      const side = () => (random(2) ? t.and(inRange(x), condition([x], 3)) : t.and(condition([x], 3), inRange(x)));
      const body = t.or(
        t.and(t.le(-1, x), t.le(x, 6), random(4) === 0 && side()),
        t.and(inRange(x), side()),
        random(4) === 0 && t.eq(x, p),
      );
      const size = countOf(x, body, () => expect.unreachable());
      const has = (element: t.Term) => t.substitute(body, new Map([[x, element]]));
      expect(value(size), `round ${round}`).toBe(NUMBERS.filter((n) => value(has(n))).length);
      return [random(5) - 2, { size, has }];
    });
    const { premise, conclusion, witness } = pigeonhole(sets, [p, q, 1].slice(random(4)));
    if (!value(premise)) continue;
    premises += 1;
    expect(
      NUMBERS.some((n) => valueIn(table, given.set(witness, n), conclusion)),
      `round ${round}`,
    ).toBe(true);
  }
  expect(premises).toBeGreaterThan(rounds / 5);
}
