import { describe, expect, test } from "vitest";
import { check, compile } from "../../src/index.js";
import { specOf } from "../support/outcome.js";
import { refined } from "../support/refinement.js";

const FILES: Readonly<Record<string, string>> = {
  "votes.steps": "spec Votes\ntype Vote = yes | no\ntype Msg = Cast(v: Vote) | Stop",
  "middle.steps": `spec Middle\nimport "votes.steps" as Q\ntype V = Q.Vote\nconst No = Q.no
    def count(S) = size({i for (i, yes) in S})`,
  "pairs.steps": "spec Pairs\ndef firsts(S) = {i for (i, yes) in S}",
};

/** Returns the status of the claim `I`, and the codes of the diagnostics. */
async function verdictOf(declarations: string): Promise<string> {
  const { model, diagnostics } = compile(specOf(declarations), { read: (path) => FILES[path] ?? "" });
  const claims = model === undefined ? [] : (await check(model, { engine: "reference" })).claims;
  return [
    ...claims.filter(({ name }) => name === "I").map(({ status }) => status),
    ...diagnostics.map(({ code }) => code),
  ].join();
}

describe.each([
  ["an alias", 'import "votes.steps" as Q\ntype V = Q.Vote\nconst No = Q.no'],
  ["an import of an import", 'import "middle.steps"'],
])("a pattern names a variant behind %s", (_, imports) => {
  test.each([
    ["invariant I: size({i for (i, yes) in votes}) == size(votes)", "fails"],
    ["invariant I: {(i, no) for (i, no) in votes} == votes and {(i, yes) for (i, yes) in votes} == {}", "holds"],
    ["invariant I: exists yes in {v for (_, v) in votes}: true", "fails"],
    ["invariant I: exists {v: yes} in {{v: v} for (_, v) in votes}: true", "fails"],
    ["invariant I: forall (_, v) in votes: match v { yes: true, no: false }", "fails"],
    [
      "action A((i, yes) in votes) { votes := {(i + 1, No)} }  invariant I: size(votes) == 1 and (1, No) in votes",
      "holds",
    ],
    ["action A { pick (_, yes) in votes { votes := {} } }  invariant I: votes != {}", "holds"],
    [
      "channel c of V max 1  init { send No to c }  action A { receive yes from c  votes := {} }  invariant I: votes != {}",
      "holds",
    ],
    ["def ayes(S) = {i for (i, yes) in S}  invariant I: ayes(votes) == {}", "holds"],
    ["invariant I: exists yes in {v for (_, v) in votes}: yes == No", "holds"],
    ["invariant I: exists (yes, _) in votes: yes == 1", "holds"],
    ["def ayes(S) = {i for (i, yes) in S}  invariant I: ayes(votes) == ayes({(1, true)})", "holds,W0103"],
    ["invariant I: exists (_, yess) in votes: true", "holds,W0103"],
    ["invariant I: exists (_, n) in votes: true", "holds"],
    ['import "pairs.steps"  invariant I: firsts(votes) == {1}', "holds"],
  ])("%s: %s", async (text, expected) => {
    expect(await verdictOf(`${imports}\nvar votes: set of (1..2, V) = {(1, No)}\n${text}`)).toBe(expected);
  });
});

test.each([
  ['import "middle.steps"  var v: V = No  invariant I: count({(1, v)}) == 0', "holds"],
  ['import "votes.steps" as Q  var m: Q.Msg = Q.Cast(Q.no)  invariant I: exists Q.Cast(yes) in {m}: true', "fails"],
  ["type V = yes | no  var v: V = no  invariant I: exists (_, Yes) in {(1, v)}: true", "holds,W0103"],
])("%s: %s", async (text, expected) => expect(await verdictOf(text)).toBe(expected));

test.each([
  ["V", "yes", "no", "holds"],
  ["set of {v: V}", "{}", "{{v: no}}", "holds"],
  ["V -> W", "[_: Stop]", "[yes: Cast(no), no: Stop]", "holds"],
  ["V", "yes", "yes", "fails"],
])("an import of the abstract spec keeps the variants in a local of type %s", async (type, first, second, verdict) => {
  const specWith = (value: string): string => `type V = yes | no\ntype W = Cast(v: V) | Stop
    process P { var v: ${type} = ${first}  go: v := ${value} }`;
  const abstract = specWith(second === first ? "no" : second);
  const text = `spec C\nimport "b.steps" as A\n${specWith(second)}\nrefines B from "b.steps"`;
  expect((await refined(text, `spec B\n${abstract}`)).status).toBe(verdict);
});
