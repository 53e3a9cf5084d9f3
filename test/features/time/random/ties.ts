import { expect } from "vitest";
import { checkClaims } from "../../../../src/check/check-claims.js";
import { present } from "../../../../src/core/base/present.js";
import type { Model } from "../../../../src/core/language/model.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { withOpenTies } from "../../../../src/features/time/open-ties.js";
import { oneOf, type Random, seeded } from "../../../support/mutations.js";
import { modelOf } from "../../../support/spec.js";

/*
 * A claim that holds with open ties, or in a closed spec, holds with ticks of any length. The text has a constant `K`
 * in each duration, so the search with shorter ticks uses no code of the shortcut.
 */

const CLAIMS = 12;

function drawSpec(random: Random): (parts: number) => string {
  const of = (...choices: readonly string[]) => oneOf(random, choices);
  // Half of the specs keep to the forms of a closed one. The others mostly squeeze their steps between two instants.
  const isClosed = random(2) === 0;
  const [after, before] = [() => (isClosed ? ">=" : of(">", ">", ">=")), () => (isClosed ? "<=" : of("<", "<", "<="))];
  const cell = () => of("a", "b");
  const late = () =>
    of(`now ${after()} ${of("a", "b", "a", "b", "a + K", "max(a, b)")}`, `now - ${cell()} ${after()} 0`);
  const early = () => of(`now ${before()} ${cell()} + ${of("K", "K", "2 * K")}`, `${cell()} + K ${after()} now`);
  const any = () => `now ${of("<", "<=", ">", ">=", "==", "!=")} ${cell()}${of("", " + K")}`;
  const other = () => (isClosed ? of(`now == ${cell()} + K`, `not now < ${cell()}`) : of(any(), `not ${late()}`));
  const test = () => of(late(), `${late()} and ${early()}`, `${late()} and ${early()}`, `(${other()} or ${late()})`);
  const store = () => of("skip", "a := now", "b := now", "b := now", "b := now + K", "a := b", "b := max(b, now + K)");
  const wait = () => of(`now >= ${cell()}`, `now >= ${cell()} + K`, isClosed ? "true" : test());
  const step = (at: number) =>
    of(
      `action S${at} { when pc == ${at} and ${test()}  ${store()}  pc += 1 }`,
      `action S${at} { when pc == ${at} and ${test()}  ${store()}  pc += 1 }`,
      `action S${at} { when pc == ${at}  if ${isClosed ? "late" : any()} { ${store()} } else { ${store()}  pc += 1 } }`,
      `action S${at} within ${of("K", "2 * K")} { when pc == ${at} and ${wait()}  ${store()}  pc += 1 }`,
      `action S${at} { when pc == ${at}  ${store()}  send true to c  pc += 1 }`,
    );
  const state = () => of("pc == 2", "pc == 3", "pc == 4", "pc == 4", "pc == 4 and not late", "pc > 1 and c != []");
  const claim = () =>
    of(
      `not (${state()})`,
      `${state()} => ${any()}`,
      `${state()} => ${any()} or ${any()}`,
      `not (${state()} and ${any()} and ${any()})`,
      `${state()} => exists t in [a, b]: now ${of("<", "<=", ">", ">=")} t`,
      `${state()} => (if ${any()} then ${any()} else late)`,
      `${state()} => size({i in 0..1: now ${of("<", "<=", ">", ">=")} a + i * K}) != 1`,
    );
  const lines = [
    "var pc: 0..4 = 0  var a: time = now  var b: time = now  var late: bool = false",
    "channel c of bool max 1, delay K  done when true",
    ...[0, 1, 2, 3].map(step),
    `action Watch within ${of("K", "2 * K")} { when not late and ${wait()}  late := true }`,
    `action Hear { when ${of("true", wait())}  receive _ from c  ${store()} }`,
    ...Array.from({ length: CLAIMS }, (_, at) => `invariant I${at}: ${claim()}`),
  ];
  return (parts) => [`spec T  const K = ${parts}`, ...lines].join("\n");
}

async function listHolding(model: Model, engine: "reference" | "generated"): Promise<readonly string[]> {
  const { claims } = await checkClaims(model, { engine, continue: true, workers: 1 });
  return claims.filter(({ kind, status }) => kind === "invariant" && status === "holds").map(({ name }) => name);
}

/** Returns how many claims each rule has covered, and how many hold only in whole ticks. */
export async function compareWithShorterTicks(seed: number, parts: number, engine: "reference" | "generated") {
  const random = seeded(seed);
  let write = drawSpec(random);
  while (compile(write(1)).model === undefined) write = drawSpec(random);
  const model = modelOf(write(1));
  const open = present(withOpenTies(present(model.time).original));
  const [whole, shorter] = [await listHolding(model, engine), await listHolding(modelOf(write(parts)), engine)];
  const closed = whole.filter((name) => open.closed?.includes(name));
  const passed = (await listHolding(open.model, engine)).filter((name) => open.claims.includes(name));
  const lost = [...closed, ...passed].filter((name) => !shorter.includes(name));
  expect(lost, write(parts)).toEqual([]);
  return {
    closed: closed.length,
    passed: passed.length,
    between: whole.filter((name) => !shorter.includes(name)).length,
  };
}
