// Compares `prove` with `check` on random TLA+ modules: `node bench/prove-random.mjs [COUNT] [FIRST SEED]`.
// It prints each module that is neither proved nor refuted, and exits with 1 after a wrong verdict or a crash.
import { load } from "./load-test.mjs";

const [count = 2000, first = 0] = process.argv.slice(2).map(Number);

const { proveBesideCheck } = await load("tools/prove/tla/beside-check.ts");
const solver = await (await load("tools/prove/support.ts")).testSolver();
if (count === 1) console.log((await load("tla/random/provable.ts")).randomProvable(first));

const counts = { proved: 0, fails: 0, undecided: 0, refused: 0, unchecked: 0, wrong: 0, crashed: 0 };
let caught = 0;
for (let seed = first; seed < first + count; seed++) {
  const crash = (error) => ({ verdict: "crashed", detail: error.stack.split("\n", 3).join(" ").slice(0, 400) });
  const { verdict, isCaught, detail } = await proveBesideCheck(seed, solver).catch(crash);
  counts[verdict] += 1;
  if (isCaught) caught += 1;
  if (verdict !== "proved" && verdict !== "fails") console.log(`seed ${seed}: ${verdict}, ${detail}`);
}
const list = Object.entries(counts).map(([verdict, number]) => `${number} ${verdict}`);
console.log(`${count} modules: ${list.join(", ")}. The guard withheld ${caught} of the undecided.`);
process.exit(counts.wrong + counts.crashed > 0 ? 1 : 0);
