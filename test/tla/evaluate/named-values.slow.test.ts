import { expect, test } from "vitest";
import { countedSearch, specOf, withoutWork } from "./counted-search.js";
import { DERIVATIONS, randomNames, STATES } from "./random-names.js";

/* `SEED` and `SPECS` set the first seed and the number of random modules. */

const FIRST = Number(process.env.SEED ?? 0);
const SEEDS = Array.from({ length: Number(process.env.SPECS ?? 2 * DERIVATIONS.length) }, (_, at) => FIRST + at);
const MAX_RATIO = 2;

test.each(SEEDS)("the memo does not multiply the work on the named value of seed %i", (seed) => {
  const { summary, files } = randomNames(seed);
  const spec = specOf(files);
  const plain = countedSearch(spec, false);
  const memoised = countedSearch(spec, true);
  const message = [`work ${memoised.work} memoised, ${plain.work} plain: ${summary}`, ...Object.values(files)].join(
    "\n",
  );
  expect(plain, message).toMatchObject({ states: STATES, faults: [] });
  expect(plain.outcomes, message).not.toContain(false);
  expect(withoutWork(memoised), message).toEqual(withoutWork(plain));
  expect(memoised.work, message).toBeLessThan(MAX_RATIO * plain.work);
});
