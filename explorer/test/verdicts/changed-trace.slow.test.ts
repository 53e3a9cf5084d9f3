import { describe, expect, it } from "vitest";
import { checksumsOf } from "../../fingerprints.js";
import { type LinkedWalk, linkTo } from "../../page/session/link.js";
import { stepperOf } from "../../worker/compile.js";
import { chromium, expectState, expectText, openBrowser, waitForOutcome, waitForVerdict } from "../open-browser.js";

/** From **Copy link** of 0.8.0: `Stays` of `DIAL` with a lasso of eight states. */
const LASSO =
  "#1.NZBNbiMhEIWvwrCaKMSi-C1a6tnM3GCyi7MgbaxBg7tbDYkTWb57CkfZgKj66tV7XPg5lv98uPA5nlLlw5MGBUFrj1ZAAG2t1E4LQGMBpA0otAseJVjwQksE9AGDE-BQovUyWKF9AInaSieUDmCMJvxZ8ENqMZe-Q1mLAcF5mqPh4BQKJa1XAY2iZVKhtBqQBKy0Bo1xQXgbnPVaGoHKoZdGahrSCsCjUqS_vLZpOSU-8L8tflQu-LrU3PIy88FfBW_xpffWOKWHlgkUPL2vW6qVkG6LNN7SdshTI67-W84zIXVNU_-fYy5d-pBj2dWW1q7f0vsNJYT9ocZ-fosbiw0GJnc7z0Ym9_MxZqpN3Qd7fN1mdukEG0b2s9_3DO7YaTkwZNf9vG7Lmrb2wW4RBhbLme4vchwZHb--a730Y2T6bt9tThShxblRjgtljaX8LjGf6HmMpSZx839rXq-f";

const DIAL = `spec Dial
var at1: 0..7 = 0
fair action Turn { at1 := (at1 + 1) mod 8 }
property Stays: always (at1 == 1 => always at1 != 3)`;

/** `Start` fails first, and `Low` after two jumps. */
const STAIRS = `spec Stairs
var x: 0..4 = 0
action Walk { when x < 4  x += 1 }
action Jump { when x < 3  x += 2 }
done when x == 4
invariant Start: x != 1
invariant Low: x < 4`;

/** Returns the fragment of a link to these steps, as another release may have stored it. */
async function linkOf(text: string, names: readonly string[], own: Partial<LinkedWalk>): Promise<string> {
  const spec = { file: "t.steps", text, model: undefined, constants: {}, allClaims: true };
  const stepper = await stepperOf(spec);
  const [start = expect.unreachable()] = stepper.initialStates();
  let state = start;
  const steps = names.map((name) => {
    const next = stepper.steps(state).find(({ step }) => step.name === name) ?? expect.unreachable();
    state = next.state ?? expect.unreachable();
    return next;
  });
  const walk = { ...checksumsOf(start, steps), position: steps.length, ...own };
  return new URL(await linkTo({ spec, walk }, "http://localhost/")).hash;
}

const turns = (count: number): string[] => Array(count).fill("Turn");

describe.skipIf(chromium === undefined)("a link whose outcome has another trace today", () => {
  const site = openBrowser("/");

  it.each([
    ["the lasso of 0.8.0", async () => LASSO, "Stays", "State 3 of 3"],
    ["a lasso without a name", () => linkOf(DIAL, turns(7), { details: undefined }), "Stays", "State 3 of 3"],
    ["a shorter trace", () => linkOf(DIAL, turns(2), { outcome: "Stays" }), "Stays", "State 3 of 3"],
    ["an early state", () => linkOf(DIAL, turns(7), { outcome: "Stays", position: 1 }), "Stays", "State 1 of 3"],
    ["a longer trace", () => linkOf(STAIRS, ["Walk", "Walk", "Jump"], { outcome: "Low" }), "Low", "State 2 of 2"],
    ["the trace of another claim", () => linkOf(STAIRS, ["Walk"], { outcome: "Low" }), "Low", "State 2 of 2"],
  ])("shows that outcome instead of %s", async (_, link, claim, state) => {
    const page = await site.open(`explorer.html${await link()}`);
    await expectText(page, ".outcome[aria-pressed=true]").toContain(claim);
    await expectState(page).toContain(state);
    await expectText(page, ".notice > span").toContain(`another trace for ${claim}`);
  });

  it("shows that outcome if its first state is unknown", async () => {
    const page = await site.open(`explorer.html${await linkOf(STAIRS, [], { outcome: "Low", names: [1] })}`);
    await expectText(page, ".outcome[aria-pressed=true]").toContain("Low");
  });

  it("keeps its steps if the check has no such outcome, and says so", async () => {
    const page = await site.open(`explorer.html${await linkOf(DIAL, turns(7), { outcome: "Gone" })}`);
    await expectText(page, ".notice > span").toContain("a trace for Gone, but this check found none");
    await expectState(page).toContain("State 7 of 7");
  });

  it("is no link to the same trace, or to a walk of the user", async () => {
    const same = await site.open(`explorer.html${await linkOf(DIAL, turns(3), { outcome: "Stays" })}`);
    await waitForOutcome(same);
    expect(await same.locator(".notice").count()).toBe(0);
    const own = await site.open(`explorer.html${await linkOf(DIAL, turns(7), {})}`);
    await waitForVerdict(own);
    await expectState(own).toContain("State 7 of 7");
    await own.keyboard.press("ArrowLeft");
    await expectState(own).toContain("State 6 of 7");
  });
});
