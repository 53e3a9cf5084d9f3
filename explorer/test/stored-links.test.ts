import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { compile, createStepper, type Model } from "../../src/index.js";
import { stateFingerprint, stepFingerprint } from "../fingerprints.js";
import { readLink, type Snapshot } from "../page/link.js";
import { replayLink } from "../worker/walks.js";

const folder = new URL("../../test/compat/a5797dd/links/", import.meta.url);

/** Gives every object one more member, and reverses the order of its members. */
function extended<T>(data: T): T {
  return JSON.parse(JSON.stringify(data), (_, value) =>
    value?.constructor === Object ? { added: 1, ...Object.fromEntries(Object.entries(value).reverse()) } : value,
  );
}

describe.each(readdirSync(folder))("the link %s of a5797dd", (name) => {
  it("has its content and its whole walk, even if values get new members", async () => {
    const { fragment, snapshot } = JSON.parse(readFileSync(new URL(name, folder), "utf8"));
    const link = (await readLink(fragment)) as Snapshot;
    expect(link).toMatchObject(snapshot);
    const { text, model, constants, files } = link.spec;
    const stepper = createStepper(
      compile(text, { model, constants, read: (path) => files?.[path] ?? "" }).model as Model,
    );
    const [first, ...others] = link.walk?.names ?? [];
    let state = stepper.initialStates().find((each) => stateFingerprint(extended(each)) === first);
    for (const fingerprint of others) {
      state = state && stepper.steps(state).find((each) => stepFingerprint(extended(each)) === fingerprint)?.state;
    }
    expect(state).toBeDefined();
  });
});

it("a link of a5797dd has its walk although it lists every key of a large map", async () => {
  const text = `spec Wide
var r: {m: 1..300 -> bool?} = {m: [k in 1..300: none]}
action Put(k in {7, 200}) { r.m[k] := true }
invariant I: true`;
  const spec = { file: "wide.steps", text, model: undefined, constants: {} };
  const walk = await replayLink({ spec, fingerprints: [3211233588, 3107583706, 1469468312], starts: [] });
  expect(walk?.steps.map(({ step }) => step.arguments)).toMatchObject([[200], [7]]);
});
