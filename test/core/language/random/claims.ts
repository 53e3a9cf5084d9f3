import { oneOf } from "../../../support/mutations.js";
import { expression } from "./expressions.js";
import type { ChannelShape, Gen, Scope } from "./gen.js";
import { BOOL, COLOR, nameOf, type Sort } from "./sorts.js";
import type { Target } from "./statements.js";
import { type Filling, type Piece, piece } from "./template.js";

function claim(row: string, text: string, parts: Readonly<Record<string, Filling>>): Piece {
  return piece("declaration", "declaration", row, text, parts);
}

export function claims(
  g: Gen,
  variables: readonly Target[],
  channels: readonly ChannelShape[],
  scope: Scope,
): readonly Piece[] {
  const of = (sort: Sort, depth: number): Piece => expression(g, sort, depth, scope);
  const made: Piece[] = [];
  const named: string[] = [];
  const add = (row: string, word: string, name: string, text: string, parts: Readonly<Record<string, Piece>>): void => {
    named.push(name);
    made.push(claim(row, `${word} ${name}: ${text}`, parts));
  };
  for (let at = 0; at < 3; at++) add("invariant", "invariant", `I${at}`, "$0", { 0: of(BOOL, 3 - (at >> 1)) });
  for (let at = 0; at < 2; at++) add("reachable", "reachable", `R${at}`, "$0", { 0: of(BOOL, 2 + at) });
  const sometimes = (one: number, then: () => void): void => {
    if (g.random(one) === 0) then();
  };
  sometimes(6, () => {
    const v = oneOf(g.random, variables);
    const parts = { v: v.name, 0: of(v.declared.sort, 1) };
    made.push(claim("step invariant;e'", "step invariant S: $v' == $0", parts));
  });
  sometimes(6, () => add("property;~>", "property", "F0", "$0 ~> $1", { 0: of(BOOL, 1), 1: of(BOOL, 1) }));
  sometimes(6, () => add("property;until", "property", "F1", "$0 until $1", { 0: of(BOOL, 1), 1: of(BOOL, 1) }));
  sometimes(6, () => add("property;always;eventually", "property", "F2", "always (eventually $0)", { 0: of(BOOL, 1) }));
  sometimes(6, () => add("always possible", "always possible", "Still", "$0", { 0: of(BOOL, 1) }));
  const isPlain =
    g.processes.length === 0 && channels.length === 0 && variables.every(({ declared }) => declared.size < 99);
  if (isPlain) sometimes(2, () => add("inductive invariant", "inductive invariant", "Kept", "$0", { 0: of(BOOL, 1) }));
  g.isInClaim = false;
  for (const { name: c, max } of channels) {
    if (max === undefined) made.push(claim("constraint", `constraint Few${c}: $0`, { 0: short(g, c, channels) }));
  }
  sometimes(2, () => made.push(claim("constraint", "constraint Near: $0", { 0: of(BOOL, 2) })));
  sometimes(4, () => made.push(claim("constraint", "constraint Here: $0 or true", { 0: of(BOOL, 2) })));
  g.isInClaim = true;
  sometimes(2, () => made.push(claim("done when", "done when $0", { 0: of(BOOL, 2) })));
  sometimes(4, () => made.push(claim("show", "show seen = $0", { 0: of(g.anySort(), 2) })));
  const said = 'show said(line in 1..2) says "{ $0 } is shown" if line == 1 else "nothing"';
  sometimes(6, () => made.push(claim("show says", said, { 0: of(g.anySort(), 2) })));
  sometimes(6, () => made.push(...groups(g, scope)));
  sometimes(8, () => made.push(model(g, named)));
  sometimes(3, () => {
    g.isInStepClaim = true;
    for (let at = 1; at < 3; at++) made.push(claim("step invariant", `step invariant S${at}: $0`, { 0: of(BOOL, 3) }));
    g.isInStepClaim = false;
  });
  sometimes(3, () => {
    g.isInStepClaim = true;
    const text = oneOf(g.random, ["always $0", "eventually $0", "always (eventually $0)", "$0 ~> $1", "$0 until $1"]);
    made.push(claim("property", `property F3: ${text}`, { 0: of(BOOL, 2), 1: of(BOOL, 2) }));
    g.isInStepClaim = false;
  });
  return made;
}

function short(g: Gen, name: string, channels: readonly ChannelShape[]): Piece {
  const key = channels.find((each) => each.name === name)?.key;
  if (key === undefined) return g.made(BOOL, "len(s)", "(len($c) < 3)", { c: name });
  const [x, y] = [g.fresh(), g.fresh()];
  const [one, two] = key.sets;
  const text =
    two === undefined
      ? `(forall $x in ${one}: len($c[$x]) < 2)`
      : `(forall $x in ${one}, $y in ${two}: len($c[$x, $y]) < 2)`;
  return g.made(BOOL, "forall", text, { x, y, c: name });
}

/** The expectations rarely pass. Both engines report that. */
function model(g: Gen, named: readonly string[]): Piece {
  const [first = "I0", second = first] = named;
  const expected = oneOf(g.random, [
    `holds ${named.join(", ")} states 3`,
    `fails ${named.join(", ")} deadlock`,
    `fails ${first} in 1 step holds ${second} depth 2`,
    `holds ${first} within Around steps 5`,
  ]);
  return claim("model", `model m with N = 2 { ${expected} } constraint Around: true`, {});
}

function groups(g: Gen, scope: Scope): readonly Piece[] {
  const strength = oneOf(g.random, ["weak", "strong"]);
  const one = g.actions.find(({ parameters: [first] }) => first !== undefined && nameOf(first) === "Color");
  if (one !== undefined && g.random(2) === 0) {
    const x = g.fresh();
    const others = one.parameters.length === 2 ? ", _" : "";
    const text = `fairness ${strength}($x in Color): $a($x${others})`;
    const parts = { x, a: one.name };
    if (g.random(2) === 0) return [claim(`fairness ${strength};fairness for each`, text, parts)];
    g.isInClaim = false;
    g.isInStepClaim = g.random(2) === 0;
    const condition = { 0: expression(g, BOOL, 1, { names: [...scope.names, { text: x, sort: COLOR, row: "name" }] }) };
    g.isInClaim = true;
    g.isInStepClaim = false;
    return [claim(`fairness ${strength};fairness when`, `${text} when $0`, { ...parts, ...condition })];
  }
  const actions = g.actions.map(({ name, parameters }) => name + written(parameters.length));
  const processes = g.processes.map(({ name, hasParameter }) => name + written(hasParameter ? 1 : 0));
  const text = [...actions, ...processes].join(" or ");
  return [claim(`fairness ${strength}`, `fairness ${strength}: ${text}`, {})];
}

function written(parameters: number): string {
  return parameters === 0 ? "" : `(${Array.from({ length: parameters }, () => "_").join(", ")})`;
}
