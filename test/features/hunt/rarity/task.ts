import { vi } from "vitest";
import { Agenda } from "../../../../src/check/agenda/agenda.js";
import type { Task, Turn } from "../../../../src/check/agenda/task.js";
import { SHORT, WEIGHTS } from "../../../../src/check/agenda/work.js";
import type { InternalOptions } from "../../../../src/check/options.js";
import { present } from "../../../../src/core/base/present.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import type { CheckResult } from "../../../../src/core/contracts/result.js";
import { check } from "../../../../src/features/assembly/check.js";
import { RaritySearch } from "../../../../src/features/hunt/rarity/rarity-search.js";
import { inputOf, listFailures } from "./support.js";

export const FINDER = "a guided search";

/** Adds the work of 100,000 steps to the first turn. */
function withHeadStart(first: Task): Task {
  const extra = [100_000 * WEIGHTS.evaluated];
  return { run: (turn) => first.run({ spend: (work) => turn.spend(work + (extra.pop() ?? 0)) } as Turn) };
}

/** Makes the search by rarity the only search for bugs, and lets it finish in the first pause. */
export async function checkWithRarity(model: Outline, options: InternalOptions = {}, isEndless = false) {
  const { schedule } = Agenda.prototype;
  vi.spyOn(Agenda.prototype, "isLasting", "get").mockReturnValue(true);
  const scheduled = vi.spyOn(Agenda.prototype, "schedule").mockImplementation(function (this: Agenda, rows) {
    this.work.first = 100 * SHORT;
    Object.assign(this.facts, { seemsEndless: true, isEndless });
    const kept = rows.filter(({ name, role }) => role === "first" || name === FINDER || name === "seeking an end");
    schedule.call(
      this,
      kept.map((row) => (row.role === "first" ? { ...row, task: withHeadStart(present(row.task)) } : row)),
    );
  });
  const advance = vi.spyOn(RaritySearch.prototype, "advance");
  const found = vi.spyOn(Agenda.prototype, "found");
  const result = await check(model, { seed: 0, ...options });
  const finds = found.mock.calls.flatMap(([find]) => listFailures(find));
  return { result, finds, hasRun: advance.mock.calls.length > 0, facts: (scheduled.mock.contexts[0] as Agenda).facts };
}

/** Has 1,296 states. */
export const small = (name: string, added = "") =>
  inputOf(name, (text) =>
    text.replace("% 40", "% 6").replaceAll("200", "30").replace("NEXT Next", `NEXT Next ${added}`),
  );

export const findersIn = ({ claims, faults }: CheckResult) =>
  [...claims, ...faults].flatMap(({ finder }) => finder ?? []);
