import { expect, it, onTestFinished, vi } from "vitest";
import { earlierRun, followRuns } from "../page/session/earlier-run.js";
import { Session } from "../page/session/session.js";
import { calls } from "../worker/calls.js";
import type { Client } from "../worker/client.js";

// The page reads its address while it is imported.
vi.hoisted(() => vi.stubGlobal("location", { search: "" }));
vi.unstubAllGlobals();

const text = `spec Climb
const Most = 1
var n: 0..9 = 0
action Up { n := n + 1 }
invariant Low: n < Most
model low { fails Low }
model high with Most = 3 { fails Low }`;

/** Runs calls in this process, and holds their replies back. */
class HeldWorker implements Client {
  readonly #held: { readonly name: string; readonly reply: () => Promise<void> }[] = [];

  readonly call: Client["call"] = (name, argument) =>
    new Promise<never>((resolve) => {
      const context = { signal: new AbortController().signal, progress: () => {} };
      const reply = async () => resolve((await calls[name](argument as never, context)) as never);
      this.#held.push({ name, reply });
    });

  /** Replies to the oldest call of each name, and lets the page react. */
  async reply(...names: readonly string[]): Promise<void> {
    for (const name of names) {
      await new Promise(setImmediate);
      const at = this.#held.findIndex((each) => each.name === name);
      expect(at, name).not.toBe(-1);
      await this.#held.splice(at, 1)[0]?.reply();
    }
    await new Promise(setImmediate);
  }

  async replyToAll(): Promise<void> {
    while (this.#held[0] !== undefined) await this.reply(this.#held[0].name);
  }
}

it.each([
  "replayRun checkSpec replayTrace",
  "replayRun checkSpec describeState replayTrace",
  "checkSpec replayRun replayTrace",
  "checkSpec replayTrace replayRun",
  "checkSpec replayTrace describeState replayRun",
])("shows the counterexample of a slow check, and not the replay, after the replies %s", async (order) => {
  const worker = new HeldWorker();
  const session = new Session({ search: worker, service: worker, stepper: worker, startup: Promise.resolve() });
  onTestFinished(followRuns(session));
  void session.open({ file: "climb.steps", text, model: "low", constants: {} });
  await worker.reply("checkSpec", "replayTrace", "describeState");
  await worker.replyToAll();

  vi.useFakeTimers();
  void session.configure({ model: "high" });
  vi.runAllTimers();
  vi.useRealTimers();
  await worker.reply("firstState", "describeState", ...order.split(" "));
  await worker.replyToAll();
  expect(earlierRun.value?.second?.walk.steps).toHaveLength(1);
  expect([session.shown.value?.outcome?.name, session.shown.value?.position]).toEqual(["Low", 3]);
});

it.each(["checkSpec", "checkSpec replayTrace"])(
  "shows only the initial state if the verdict is hidden after the replies %s",
  async (order) => {
    const worker = new HeldWorker();
    const session = new Session({ search: worker, service: worker, stepper: worker, startup: Promise.resolve() });
    void session.open({ file: "climb.steps", text, model: "low", constants: {} });
    await worker.reply(...order.split(" "));
    void session.setVerdict("hidden");
    await worker.replyToAll();
    expect(session.shown.value).toMatchObject({ walk: { steps: [] }, outcome: undefined });
  },
);

it.each([true, false])("a link with the steps of the counterexample stays a game if it is one: %s", async (isGame) => {
  const worker = new HeldWorker();
  const session = new Session({ search: worker, service: worker, stepper: worker, startup: Promise.resolve() });
  const spec = { file: "climb.steps", text, model: "low", constants: {} };
  void session.open(spec);
  await worker.reply("checkSpec");
  await worker.replyToAll();
  const { names = [], details } = session.linkedWalk.value ?? {};
  void session.open({ ...spec }, { walk: { names, details, position: 1 } });
  session.isPlaying.value = isGame;
  await worker.reply("checkSpec");
  await worker.replyToAll();
  expect(session.shown.value?.walk.steps).toHaveLength(1);
  expect([session.isPlaying.value, session.shown.value?.outcome?.name]).toEqual([isGame, isGame ? undefined : "Low"]);
});

it.each([
  ["run", "n < 9", "followRun"],
  ["counterexample", "n < 1", "replayTrace"],
])("keeps a game that begins between the verdict of a slow check and its %s", async (_, claim, lateCall) => {
  const worker = new HeldWorker();
  const session = new Session({ search: worker, service: worker, stepper: worker, startup: Promise.resolve() });
  const text = `spec Flip\nvar n: 0..1 = 0\naction Turn { n := 1 - n }\ninvariant Low: ${claim}\nrun once { Turn }`;
  vi.useFakeTimers();
  void session.open({ file: "flip.steps", text, model: undefined, constants: {} });
  vi.runAllTimers();
  vi.useRealTimers();
  await worker.reply("readSettings", "firstState", "describeState", "checkSpec");

  session.isPlaying.value = true;
  session.enqueue(({ walk }) => session.show({ start: walk.start, steps: [] }));
  await worker.reply("describeState", lateCall);
  await worker.replyToAll();
  expect([session.isPlaying.value, session.shown.value?.walk.steps]).toEqual([true, []]);
});

it("shows the counterexample of another model if a game begins in the picture of the earlier one", async () => {
  const worker = new HeldWorker();
  const session = new Session({ search: worker, service: worker, stepper: worker, startup: Promise.resolve() });
  void session.open({ file: "climb.steps", text, model: "low", constants: {} });
  await worker.reply("checkSpec", "replayTrace", "describeState");
  await worker.replyToAll();

  void session.configure({ model: "high" });
  await worker.reply("checkSpec");
  session.isPlaying.value = true;
  await worker.replyToAll();
  expect([session.isPlaying.value, session.shown.value?.position]).toEqual([false, 3]);
});
