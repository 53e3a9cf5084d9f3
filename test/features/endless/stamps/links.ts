import { expect } from "vitest";
import { checkClaims } from "../../../../src/check/check-claims.js";
import type { Model } from "../../../../src/core/language/model.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { OWNERS } from "../../../../src/features/endless/stamps/owners/owners.js";
import { FLOATING } from "../../../../src/features/endless/stamps/small-rules.js";
import { type Stamps, stampVariant, USUAL } from "../../../../src/features/endless/stamps/stamps.js";

/* The parts from which the tests of owners build their specs. */

export function variantOf(text: string): Stamps {
  const { model, diagnostics } = compile(`spec T\n${text}`);
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  const variant = stampVariant(model, [...model.claims.keys()], { ...USUAL, rules: [FLOATING, OWNERS] });
  if (variant === undefined || !("model" in variant)) throw new Error(`no variant: ${variant?.reason}`);
  expect(variant.refused).toEqual([]);
  return variant;
}

export const hasOwners = ({ families }: Stamps): boolean => families.some(({ owners }) => owners !== undefined);

export async function statusOf(model: Model, maxStates: number, engine: "reference" | "generated"): Promise<string> {
  const { status, faults } = await checkClaims(model, { engine, workers: 1, maxStates, reduce: false });
  return faults.length > 0 ? "fails" : status;
}

/** With an order for each link, all numbers are equal whenever `Calm` is true. The real ones are not. */
export const LINKS = `type Link = 1..2
var sent: Link -> int = [_: 0]
var got: Link -> int = [_: 0]
action Send(k in Link) { when sent[k] == got[k]  sent[k] += 1 }
action Get(k in Link) { when got[k] < sent[k]  got[k] += 1 }
def Calm = sent == got
`;
export const CURSOR = "var cursor: Link = 1\n";
export const calm = (claim: string): string => `invariant I: Calm => (${claim})`;
export const routed = (condition: string): string => `forall j, k in Link: ${condition} => sent[j] == got[k]`;
export const audit = (body: string): string => `action Audit { when Calm  ${body} }`;
export const POST = `channel road: 1..1 of (int, Link) max 2
action Post { when Calm and len(road[1]) == 0  for k in Link { send (sent[k], k) to road[1] } }
`;
export const NOTE = `var note: {link: Link, n: int}? = none
action Note(k in Link) { when note == none  note := {link: k, n: got[k]} }
invariant I: note != none => note.n <= got[note.link]
`;
export const COPY = "var copy: Link -> int = [_: 0]\ninvariant I: forall k in Link: copy[k] <= sent[k]\n";
export const PAIRS = "{(sent[k], k) for k in Link}";
