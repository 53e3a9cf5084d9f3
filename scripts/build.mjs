// Builds what is out of date: `node scripts/build.mjs [STAGE…]`. scripts/stages.mjs has the stages.
import { build } from "./run-stages.mjs";
import { STAGES } from "./stages.mjs";

const [names, known] = [process.argv.slice(2), Object.keys(STAGES)];
if (names.some((name) => !known.includes(name))) {
  console.error(`error: the stages are ${known.join(", ")}`);
  process.exit(2);
}
await build(names.length > 0 ? names : known);
