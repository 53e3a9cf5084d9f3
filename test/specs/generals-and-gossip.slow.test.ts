import { describe, expect, it } from "vitest";
import { present } from "../../src/core/base/present.js";
import { check, compile } from "../../src/index.js";
import { textOf as wordsOf } from "../../src/tools/stepping/causality/participant-labels.js";
import { textOf } from "../support/models.js";

type Constants = Readonly<Record<string, number>>;

async function claimsOf(text: string, model: string, numbers: Constants = {}) {
  const constants = Object.fromEntries(Object.entries(numbers).map(([name, value]) => [name, String(value)]));
  const { claims } = await check(present(compile(text, { model, constants }).model), { continue: true, workers: 1 });
  return claims;
}

async function failuresOf(text: string, model: string, constants?: Constants) {
  const claims = await claimsOf(text, model, constants);
  expect(claims.filter(({ status }) => status === "undecided")).toEqual([]);
  return claims.filter(({ status }) => status === "fails");
}

const namesOf = (claims: readonly { readonly name: string }[]) => claims.map(({ name }) => name);

/** Expects that only `claim` fails. Returns the narration of its trace, and the `show` lines of the last state. */
async function storyOf(text: string, model: string, claim: string, constants?: Constants) {
  const failures = await failuresOf(text, model, constants);
  expect(namesOf(failures)).toEqual([claim]);
  const { states } = present(failures[0]?.trace);
  const steps = states.flatMap(({ step }) => step ?? []);
  return {
    sentences: steps.map(({ kind, says }) => says ?? kind),
    marked: steps.flatMap(({ mark, says }) => (mark ? [says] : [])),
    end: Object.fromEntries(present(states.at(-1)).shows.map((line) => [line.name, wordsOf(line)])),
  };
}

function planted(text: string, right: string, wrong: string): string {
  expect(text).toContain(right);
  return text.replace(right, wrong);
}

describe("the two generals", () => {
  const text = textOf("examples/last_letter.steps");

  it.each([
    [1, "Maniakes", "Harald"],
    [2, "Harald", "Maniakes"],
    [3, "Maniakes", "Harald"],
    [10, "Harald", "Maniakes"],
  ])("lose the last of %i letters, and %s attacks alone", async (Letters, writer, reader) => {
    const { sentences, end } = await storyOf(text, "caught", "Together", { Letters });
    expect(sentences.slice(Letters)).toEqual(["lose"]);
    expect(end).toEqual({
      [`letters(${writer})`]: "wrote the last letter",
      [`outcome(${writer})`]: "attacks alone",
      [`letters(${reader})`]: `never gets letter ${Letters}`,
      [`outcome(${reader})`]: "stays in camp",
    });
    expect(await failuresOf(text, "half_safe", { Letters })).toEqual([]);
  });

  it("put the reader at risk too if he does not wait for the last letter", async () => {
    const bold = planted(text, "read[g] == awaited(g)", "read[g] > 0");
    expect(namesOf(await failuresOf(bold, "half_safe"))).toEqual(["OnlyTheWriter"]);
  });
});

describe("oral messages", () => {
  const text = textOf("examples/seven_generals.steps");

  it("let two traitors among six make a loyal lieutenant disobey", async () => {
    const { marked, end } = await storyOf(text, "six", "Obedience");
    expect(new Set(marked.map((lie) => lie?.replace(/ lies to .*/, "")))).toEqual(new Set(["general 1", "general 2"]));
    expect(end).toMatchObject({
      "role(0)": "loyal",
      "role(1)": "traitor",
      "role(2)": "traitor",
      "role(3)": "loyal",
      "outcome(0)": "commands “attack”",
      "outcome(3)": "retreats",
    });
  });

  it("let two traitors split seven who have one round", async () => {
    const { marked, end } = await storyOf(text, "one_round", "Agreement");
    expect(marked).toEqual(["general 0 lies to generals 2 and 3: “retreat”", "general 1 lies to general 2: “retreat”"]);
    expect(end).toMatchObject({
      "role(2)": "loyal",
      "role(3)": "loyal",
      "outcome(2)": "retreats",
      "outcome(3)": "attacks",
    });
  });

  // The paper's Lemma 1 promises Obedience if N > 2T + M. Its Theorem 1 adds Agreement if T <= M and N > 3M.
  it.each([
    [3, 0, 0, []],
    [4, 0, 1, ["Agreement"]],
    [3, 1, 1, ["Obedience"]],
    [4, 1, 1, []],
    [5, 1, 2, ["Agreement", "Obedience"]],
    [6, 1, 2, ["Agreement"]],
    [4, 2, 1, ["Agreement", "Obedience"]],
    [5, 2, 1, []],
    [5, 3, 1, ["Agreement", "Obedience"]],
  ])("with N = %i, M = %i and T = %i violate %j", async (N, M, T, expected) => {
    expect(namesOf(await failuresOf(text, "seven", { N, M, T }))).toEqual(expected);
  });

  it("need the majority of the inner calls", async () => {
    const credulous = planted(text, ":= majority(heard[i][m])", ":= heard[i][m][g]");
    expect(namesOf(await failuresOf(credulous, "seven"))).toEqual(["Agreement"]);
  });
});

describe("the faulty bus", () => {
  const text = textOf("examples/faulty_bus.steps");

  it("splits four healthy computers with one signal", async () => {
    const { marked, end } = await storyOf(text, "split", "Agreement");
    expect(marked).toEqual(["the bus sends a weak signal to all four"]);
    expect([1, 2, 3, 4].map((c) => end[`value(${c})`])).toEqual(["uses low", "uses low", "uses low", "uses high"]);
  });

  it("splits them after an exchange if each breaks a tie by its own reading", async () => {
    const stubborn = planted(
      text,
      "then high else low",
      "then high else if highs(c) == 2 then readings[c][c] else low",
    );
    expect(namesOf(await failuresOf(stubborn, "exchange"))).toEqual(["Agreement"]);
  });
});

describe("the rumour", () => {
  const text = textOf("examples/rumour.steps");

  it("dies when two tell each other and lose interest", async () => {
    const { sentences, end } = await storyOf(text, "bored", "NobodyLeftOut");
    expect(sentences.filter((each) => each.includes(" tells "))).toEqual([
      "Zoe tells Michael",
      "Zoe tells Michael",
      "Michael tells Zoe",
    ]);
    expect(end).toEqual({
      "news(Zoe)": "has lost interest",
      "news(Michael)": "has lost interest",
      "news(John)": "has not heard",
      "news(Maniakes)": "has not heard",
      "news(Harald)": "has not heard",
    });
  });

  it("need not reach everybody if a teller may always pick the same listener", async () => {
    const partial = planted(text, "fairness strong", "fairness weak");
    expect(namesOf(await failuresOf(partial, "tireless"))).toEqual(["AllHear"]);
  });
});
