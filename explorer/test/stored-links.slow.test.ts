import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { compile, createStepper, type Model, type StepperStep } from "../../src/index.js";
import { checksumsOf, stateFingerprint, stepFingerprint, UP_TO_0_3 } from "../fingerprints.js";
import { readLink, type Snapshot } from "../page/session/link.js";
import type { SpecInput } from "../types.js";
import { stepperOf } from "../worker/compile.js";
import { findLinkedTrace, replayLink } from "../worker/walks.js";
import { chromium, expectText, openBrowser, poll } from "./open-browser.js";

const folder = new URL("../../test/stored/a5797dd/links/", import.meta.url);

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

const steps = (text: string): SpecInput => ({ file: "t.steps", text, model: undefined, constants: {} });
const tla = (init: string, next: string): SpecInput => ({
  ...steps(`---- MODULE T ----\nEXTENDS TLC\nVARIABLE x\nInit == ${init}\nNext == ${next}\n====`),
  file: "T.tla",
  files: { "T.cfg": "INIT Init NEXT Next" },
});

it.each([
  ["action Put { pick f in {one(7), one(200)} { m := f } }", [2451168080, 3347197752]],
  ["action Put(f in {one(7), one(200)}) { m := f }", [2451168080, 3308985982]],
  ["action Put(k in {7, 200}) { let p = ({one(k)}, [one(1)])  m := one(k) }", [2451168080, 234195949]],
])("a link of a5797dd lists every key of a large map in `%s`", async (action, fingerprints) => {
  const text = `spec Wide
var m: 1..300 -> bool? = [k in 1..300: none]
def one(n) = [k in 1..300: if k == n then true else none]
${action}
invariant I: true`;
  const walk = await replayLink({ spec: steps(text), fingerprints, starts: [] });
  expect(walk?.steps.map(({ state }) => state?.values)).toMatchObject([[{ function: [[200, true]] }]]);
});

describe.each(readdirSync(new URL("../../9f7f34f/links/", folder)))("the link %s of 9f7f34f", (name) => {
  it("has its content and its whole walk", async () => {
    const { fragment, snapshot } = JSON.parse(readFileSync(new URL(`../../9f7f34f/links/${name}`, folder), "utf8"));
    const link = (await readLink(fragment)) as Snapshot;
    expect(link).toMatchObject(snapshot);
    // The link of a lab has no walk.
    if (link.walk === undefined) return;
    const fingerprints = link.walk.names;
    const walk = await replayLink({ spec: link.spec, fingerprints, starts: [] });
    expect(walk?.steps).toHaveLength(fingerprints.length - 1);
  });
});

const releases = [
  "5454a6d7",
  "121a01e9",
  "c896862c",
  "cb69f6fd",
  "197e6e62",
  "88e6d12f",
  "182b76f8",
  "902c2683",
  "6cf72bf3",
  "ce4a41b9",
  "aa419f5a",
  "4034bb3c",
  "f5db1740",
  "game-ends",
  "shown-values",
];

/** Today's words for the sentences that a link has stored. */
const REWORDED: Readonly<Record<string, string>> = {
  "6cf72bf3 refused.json is not enabled": "Win(1) waits because grants[1] is empty",
};

describe.skipIf(chromium === undefined).each(releases)("a link of %s", (release) => {
  const links = new URL(`../../${release}/links/`, folder);
  // A user who prefers the editor never gets the calm view.
  const [site, calmSite] = [openBrowser("/"), openBrowser("/", "picture")];

  it.each(readdirSync(links))("%s shows the same state, value and verdict", async (name) => {
    const { fragment, snapshot, shows } = JSON.parse(readFileSync(new URL(name, links), "utf8"));
    expect(await readLink(fragment)).toMatchObject({ ...snapshot, spec: { text: snapshot.spec.text } });
    const page = await (snapshot.isCalm ? calmSite : site).open(`explorer.html${fragment}`);
    for (const [selector, stored] of Object.entries<string>(shows)) {
      const text = REWORDED[`${release} ${name} ${stored}`] ?? stored;
      await poll(() => page.locator(selector).allTextContents()).toContainEqual(expect.stringContaining(text));
    }
  });
});

describe.skipIf(chromium === undefined)("a draft of 4034bb3c", () => {
  const drafts = new URL("../../4034bb3c/drafts/", folder);
  const site = openBrowser("/");

  it.each(readdirSync(drafts))("%s opens with its edits and its conflict", async (name) => {
    const { storage, texts, shows } = JSON.parse(readFileSync(new URL(name, drafts), "utf8"));
    const page = await site.open();
    await page.evaluate((items) => void Object.assign(localStorage, items), storage);
    await page.getByRole("button", { name: "Open another spec" }).click();
    await page.getByRole("button", { name: "Edited in this browser" }).click();
    for (const [selector, text] of Object.entries(shows)) await expectText(page, selector).toBe(text);
    for (const [file, text] of Object.entries(texts)) {
      await page.getByRole("navigation", { name: "Files" }).getByRole("button", { name: file }).click();
      await expectText(page, ".cm-content").toContain(text);
    }
  });
});

describe("a link selects one of several similar walks", () => {
  it.each([
    ["strings", tla('x = "open"', 'x\' \\in {"commit", "abort"}')],
    ["strings in initial states", tla('x \\in {"a", "b", ""}', "x' = x")],
    [
      "strings in values",
      tla("x = 0", "\\E s \\in {\"a\", \"b\"} : x' = {s} \\/ x' = <<s>> \\/ x' = [f |-> s] \\/ x' = (2 :> s)"),
    ],
    ["strings in parameters", tla("x = 0\nDo(s) == x' = 1", '\\E s \\in {"a", "b"} : Do(s)')],
    ["strings with one checksum", tla("x = 0", `x' \\in {"1rl00ec", "16nhyel"}`)],
    [
      "messages",
      steps(`spec T  channel c of bool max 1
action Echo { either { send true to c } or { send false to c }  receive _ from c }`),
    ],
  ])("that differ in %s", async (_, spec) => {
    const stepper = await stepperOf(spec);
    const walks = stepper.initialStates().flatMap((start) => stepper.steps(start).map((step) => ({ start, step })));
    expect(walks.length).toBeGreaterThan(1);
    const traces = walks.map(({ start, step }) => stepper.trace(start, [step]));
    for (const [index, { start, step }] of walks.entries()) {
      const { names: fingerprints, details } = checksumsOf(start, [step]);
      const link = { spec, fingerprints, details };
      expect(await replayLink({ ...link, starts: [] })).toEqual({ start, steps: [step], isAmbiguous: false });
      expect((await findLinkedTrace({ ...link, traces }))?.index).toBe(index);
    }
  });

  it("of 9f7f34f, without strings: by its later steps, or else by a trace of the check", async () => {
    const spec = tla('x = "open"', 'IF x = "open" THEN x\' \\in {"commit", "abort"} ELSE x = "abort" /\\ x\' = "end"');
    const stepper = await stepperOf(spec);
    const [start = expect.unreachable()] = stepper.initialStates();
    const abort = stepper.steps(start).find(({ changes }) => changes.join().includes("abort")) as StepperStep;
    const rest = stepper.steps(abort.state ?? start);
    const names = [stateFingerprint(start, UP_TO_0_3), ...[abort, ...rest].map((s) => stepFingerprint(s, UP_TO_0_3))];
    const whole = await replayLink({ spec, fingerprints: names, starts: [] });
    expect(whole).toEqual({ start, steps: [abort, ...rest], isAmbiguous: false });
    const link = { spec, fingerprints: names.slice(0, 2) };
    expect((await replayLink({ ...link, starts: [] }))?.isAmbiguous).toBe(true);
    const found = await findLinkedTrace({ ...link, traces: [undefined, stepper.trace(start, [abort])] });
    expect(found?.walk.steps).toEqual([abort]);
  });
});

it("a link has its walk and its trace although a sentence had the value of a cleared local", async () => {
  const spec = steps('spec T  process P { var job: int? = 1  finish says "finishes {job}": job := none }');
  const stepper = await stepperOf(spec);
  const [start = expect.unreachable()] = stepper.initialStates();
  const [step = expect.unreachable()] = stepper.steps(start);
  expect(step.step.says).toBe("finishes 1");
  const stored = checksumsOf(start, [{ ...step, step: { ...step.step, says: "finishes none" } }]);
  const link = { spec, fingerprints: stored.names, details: stored.details };
  expect(await replayLink({ ...link, starts: [] })).toEqual({ start, steps: [step], isAmbiguous: false });
  expect((await findLinkedTrace({ ...link, traces: [stepper.trace(start, [step])] }))?.index).toBe(0);
});
