import type { Words } from "../../engine/remarks/words.js";

export const mergedSums: Words = {
  "equal values add once": {
    describe: ({ name, instead }, quote) =>
      `equal values in ${quote(name)} are added once; to add each: ${quote(instead)}`,
  },
};
