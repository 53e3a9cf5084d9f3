import { expect, it, vi } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { checksumsOf } from "../../fingerprints.js";
import { Session } from "../../page/session/session.js";
import { calls } from "../../worker/calls.js";
import type { Client } from "../../worker/client.js";

// The page reads its address while it is imported.
vi.hoisted(() => vi.stubGlobal("location", { search: "" }));
vi.unstubAllGlobals();

const text = `spec Climb
const Most = 1
var n: 0..9 = 0
action Up { n := min(n + 1, Most) }
reachable Top: n == Most
invariant Low: n < 3
model sizes with Most in 2..3 { }`;

const SPEC = { file: "climb.steps", text, model: "sizes", constants: {} };

function createSession(): Session {
  const context = { signal: new AbortController().signal, progress: () => {} };
  const worker: Client = { call: async (name, argument) => (await calls[name](argument as never, context)) as never };
  return new Session({ search: worker, service: worker, stepper: worker, startup: Promise.resolve() });
}

/** The values, the failing claim and the number of steps. */
function shownBy(session: Session) {
  const { spec, outcome, walk } = present(session.shown.peek());
  return [spec.shownValues, outcome?.name, walk.steps.length];
}

it("shows the trace of the value that fails", async () => {
  const session = createSession();
  await session.open(SPEC);
  expect(shownBy(session)).toEqual([{ Most: "3" }, "Low", 3]);
});

it("keeps a game that has begun with another value, until the user asks for the answer", async () => {
  const session = createSession();
  await session.open({ ...SPEC, constants: { Most: "2" } });
  const run = session.run.peek();
  const outcomes = run.kind === "done" && run.report.errors === undefined ? run.report.outcomes : [];
  await session.showOutcome(session.spec.peek(), present(outcomes.find(({ trace }) => trace !== undefined)));
  const { start, steps } = present(session.shown.peek()).walk;

  await session.open(SPEC, { walk: { ...checksumsOf(start, steps), position: 2 }, isPlaying: true });
  expect(shownBy(session)).toEqual([undefined, undefined, 2]);
  await session.showAnswer();
  expect(shownBy(session)).toEqual([{ Most: "3" }, "Low", 3]);
});
