import type { Words } from "../../engine/remarks/words.js";

export const unrelatedNames: Words = {
  "no claim depends on": { describe: ({ what, name }) => `no claim depends on the ${what} ${name}` },
};
