import type { Words } from "../../engine/remarks/words.js";

export const emptyClaims: Words = {
  "left side never true": {
    describe: ({ claim, text }, quote) => `in ${claim}, ${quote(text)} is never true, so its \`=>\` holds trivially`,
  },
  "leads from nowhere": {
    describe: ({ claim, text }, quote) => `in ${claim}, ${quote(text)} is never true, so its \`~>\` holds trivially`,
  },
  "true of every behaviour": { describe: ({ claim }) => `${claim} is always true, whatever the steps do` },
  "needs no step": {
    describe: ({ claim }) => `${claim} would also hold if no step were ever taken, so it says nothing about progress`,
  },
  "always over an empty set": {
    describe: ({ claim, text }, quote) => `in ${claim}, ${quote(text)} ranges over a set that is always empty`,
  },
  "fair to nothing": {
    describe: ({ name }, quote) => `${quote(name)} has no effect: none of these steps ever changes anything`,
  },
  "no fair behaviour": {
    describe: ({ name }) => `no behaviour satisfies the fairness of ${name}, so no liveness claim can fail`,
  },
};
