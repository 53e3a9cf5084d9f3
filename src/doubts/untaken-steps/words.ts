import type { Words } from "../../engine/remarks/words.js";

export const untakenSteps: Words = {
  "step never taken": { describe: ({ name }) => `${name} is never taken` },
  "label never reached": { describe: ({ name }) => `label ${name} is never reached` },
  "step changes nothing": { describe: ({ name }) => `${name} is taken, but never changes anything` },
};
