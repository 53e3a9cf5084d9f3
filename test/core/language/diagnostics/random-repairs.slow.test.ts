import { expect, test } from "vitest";
import { isError } from "../../../../src/core/base/diagnostic.js";
import { present } from "../../../../src/core/base/present.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { followHints } from "./procedures/follow-hints.js";

/** Returns a spec whose only possible errors are those about code in a step of another body. */
function randomSpec(seed: number): string {
  let state = seed * 7919;
  let count = 0;
  const choose = <T>(items: readonly T[]): T => {
    state = (state * 48271) % 2147483647;
    return present(items[state % items.length]);
  };
  const statement = (callee: string, depth: number, jumps: readonly string[]): string => {
    const id = count++;
    const block = (inner = jumps) => `${statement(callee, depth - 1, inner)}  ${statement(callee, depth - 1, inner)}`;
    const [name, call] = [choose(["g", "x"]), `${callee}(${id})`];
    const simple = [
      () => call,
      () => `${callee}(${name})`,
      () => `${name} := ${call}`,
      () => `${name} := 1`,
      () => `l${id}: skip`,
      () => `if ${name} == 1 { ${choose(jumps)} }`,
      () => `let v${id} = ${call}  if x == 1 { ${name} := 2 }  ${choose(["g", "x"])} := v${id}`,
      () => `var v${id} = 0  for k${id} in 1..2 { v${id} += ${name} }  x := v${id}`,
    ];
    const nested = [
      () => `if ${name} == 0 { ${block()} }`,
      () => `either { ${block()} } or { ${block()} }`,
      () => `match x { 0: { ${block()} }, v${id}: { ${name} := v${id} } }`,
      () => `while ${name} < 2 { ${call}  ${block([...jumps, "break", "continue"])} }`,
      () => `for k${id} in 1..2 { ${name} := k${id}  ${call}  ${block([...jumps, "break", "continue"])} }`,
    ];
    return choose(depth > 0 ? [...simple, ...nested] : simple)();
  };
  const body = (callee: string, jump: string) => [2, 1, 0].map((depth) => statement(callee, depth, [jump])).join("  ");
  return `spec Random
var g: int = 0
procedure get(n: int): int { load: return g + n }
procedure f(n: int): int { var x: int = n  get(n)  ${body("get", "return g")}  return x }
process P { var x: int = 0  a: ${body("f", "goto a")}  ${choose(["", "on crash { goto a }"])} }
`;
}

test.each(Array.from({ length: 60 }, (_, at) => at + 1))("one round of hints repairs the random spec %i", (seed) => {
  const text = randomSpec(seed);
  const errors = compile(text).diagnostics.filter(isError);
  expect(
    errors.filter(({ code }) => code !== "E0519"),
    text,
  ).toEqual([]);
  const repaired = followHints(text, errors);
  const left = compile(repaired).diagnostics.filter(isError);
  expect(
    left.map(({ message, span }) => `${message}: ${repaired.slice(span?.start, span?.end)}`),
    repaired,
  ).toEqual([]);
});
