import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { Diagnostic } from "../../../src/core/base/diagnostic.js";
import { limits } from "../../../src/core/base/limits.js";
import { parseConfig } from "../../../src/tla/syntax/config.js";
import { SPELLINGS } from "../../../src/tla/syntax/operators.js";
import { parseExpression, parseModules } from "../../../src/tla/syntax/parse.js";
import { inModule } from "./outline.js";

const START = 50;
const PIECES = [
  ...SPELLINGS.keys(),
  ...'x y 1 2.5 "s" " \\ (* *) \\* WF_ <1>1. ---- ==== ; é 😀 INIT INVARIANT TRUE if end call macro'.split(" "),
  ...["\n", "\n   ", "\t", "\r", "\0", "---- MODULE N ----"],
];

const ALGORITHM_TAIL = '\\* BEGIN TRANSLATION (chksum(pcal) = "0" /\\ chksum(tla) = "0")\nA == 1\n====';
const read = (path: string): string => readFileSync(new URL(path, import.meta.url), "utf8");
const modules = [
  ...["twophase", "paxos", "ticket"].map((name) => read(`../../../bench/peers/${name}.tla`)),
  ...["Depot", "Halve"].map((name) => read(`../pluscal/algorithms/${name}.tla`).replace("====", ALGORITHM_TAIL)),
  inModule("THEOREM ASSUME NEW x PROVE x\n<1>1. PICK y : y BY DEF x\n<1> QED OBVIOUS\nI == INSTANCE N WITH a <- +"),
];
const configuration = 'CONSTANTS N = {a, {1, "s"}} F(1) = 2 Op <- [M] Other\nINIT I NEXT N INVARIANTS A B';

/** Returns a generator of naturals below a bound (Park and Miller). */
function generator(seed: number): (bound: number) => number {
  let state = seed;
  return (bound) => {
    state = (state * 48271) % 2147483647;
    return state % bound;
  };
}

function check(text: string, isParsed: boolean, diagnostics: readonly Diagnostic[]): void {
  const errors = diagnostics.filter(({ severity }) => severity === "error");
  const isInText = diagnostics.every(
    ({ span }) =>
      span !== undefined && START <= span.start && span.start <= span.end && span.end <= START + text.length,
  );
  if (!isInText || errors.length !== (isParsed ? 0 : 1)) expect.fail(JSON.stringify({ text, diagnostics }));
}

/** True if the text is a module. */
function checkAll(text: string): boolean {
  const [parsed, config] = [parseModules(text, START), parseConfig(text, START)];
  check(text, parsed.modules.length > 0, parsed.diagnostics);
  check(text, config.config !== undefined, config.diagnostics);
  return parsed.modules.length > 0;
}

test("a mutated text gives a tree, or one error inside the text", () => {
  const random = generator(1);
  let accepted = 0;
  for (let round = 0; round < 490; round++) {
    let text = modules[round % (modules.length + 1)] ?? configuration;
    for (let edits = 1 + random(2); edits > 0; edits--) {
      const at = random(text.length);
      text = text.slice(0, at) + (random(2) === 0 ? "" : PIECES[random(PIECES.length)]) + text.slice(at + random(6));
    }
    if (checkAll(text)) accepted++;
  }
  expect(accepted).toBeGreaterThan(70);
  expect(accepted).toBeLessThan(350);
});

test("random tokens give a tree, or one error inside the text", () => {
  const random = generator(2);
  for (let round = 0; round < 1000; round++) {
    const text = Array.from({ length: random(7) }, () => PIECES[random(PIECES.length)]).join(random(4) ? " " : "");
    const { expression, diagnostics } = parseExpression(text, START);
    check(text, expression !== undefined, diagnostics);
    checkAll(round % 2 === 0 ? `CONSTANT ${text}` : inModule(`THEOREM x ${text}`));
  }
});

test.each([
  ...["(", "~", "<<", "F(", "LET a == ", "IF a THEN b ELSE ", "/\\ ", "[a]_", "WF_", "l :: ", "a + ", "a \\X "],
  ...["a.", "ASSUME ", "F(LAMBDA x : "],
])("a long row of %s is refused without a stack overflow", (piece) => {
  const { diagnostics } = parseModules(inModule(`THEOREM ${piece.repeat(2500)}`), 0);
  expect(diagnostics.map(({ code }) => code)).toEqual([piece === "WF_" ? "E0851" : "E0854"]);
});

test("the limits hold for chains in chains, modules, values and the size of a file", () => {
  const chain = " + a".repeat(1500);
  expect(parseExpression(`a${chain}`, 0).diagnostics).toEqual([]);
  expect(parseExpression(`<<a${", a + a".repeat(3000)}>>`, 0).diagnostics).toEqual([]);
  const refused = [
    parseExpression(`(a${chain})${chain}`, 0),
    parseModules("---- MODULE M ----\n".repeat(1000), 0),
    parseConfig(`CONSTANT N = ${"{".repeat(1000)}`, 0),
    parseModules(" ".repeat(limits.fileSize.value + 1), 0),
  ];
  expect(refused.map(({ diagnostics }) => diagnostics[0]?.code)).toEqual(Array(4).fill("E0854"));
});
