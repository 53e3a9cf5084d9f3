import { expect, test } from "vitest";
import { translate } from "../../../src/tla/pluscal/translate.js";
import { seeded } from "../../support/mutations.js";
import { mutate, randomAlgorithm } from "./random-algorithms.js";

const START = 50;

test("a mutated or cut algorithm is translated, or refused with a place and a hint", () => {
  const random = seeded(1);
  const outcomes = new Set<string>();
  for (let seed = 0; seed < 500; seed++) {
    const whole = mutate(randomAlgorithm(seed).text, random);
    const text = seed % 5 === 0 ? whole.slice(0, 150 + random(whole.length)) : whole;
    const { translation, diagnostics } = translate(text, START);
    expect(translation === undefined, text).toBe(diagnostics.length > 0);
    for (const { span, hint } of diagnostics)
      expect(
        hint && span && START <= span.start && span.start < span.end && span.end <= START + text.length,
        text,
      ).toBe(true);
    outcomes.add(diagnostics[0]?.code ?? "accepted");
  }
  expect([...outcomes].sort().join(" ")).toBe("E1401 E1402 E1403 E1404 E1405 E1406 E1407 accepted");
});

function macros(count: number, body: (inner: string) => string): string {
  const chain = Array.from({ length: count }, (_, n) => `macro M${n + 1}(a) { ${body(`M${n}`)} }`);
  return `{ macro M0(a) { print a } ${chain.join("\n")} { M${count}(1) } }`;
}

test.each([
  ["blocks", "{".repeat(20_000)],
  ["conditions", `{ { ${"if (x) ".repeat(5000)}`],
  ["elsif", `begin if x then skip ${"elsif x then skip ".repeat(5000)}`],
  ["bindings", `begin with ${"a = 1, ".repeat(5000)}`],
  ["tokens", `begin print ${"(".repeat(200_001)}`],
  ["variables", `{ variables ${"a, ".repeat(5000)} { skip } }`],
  ["statements from macros", macros(60, (inner) => `${inner}(a); ${inner}(a)`)],
  ["words from macros", macros(60, (inner) => `${inner}(a + a)`)],
  ["levels from macros", macros(200, (inner) => `if (a) ${inner}(a)`)],
])("too many %s are refused", (_, rest) => {
  expect(translate(`(* --algorithm A ${rest} *)`, 0).diagnostics.map(({ code }) => code)).toEqual(["E1408"]);
});
