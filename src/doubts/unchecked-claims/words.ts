import type { Words } from "../../engine/remarks/words.js";

export const uncheckedClaims: Words = {
  "no model checks": { describe: ({ name }) => `no model checks ${name}: add \`holds ${name}\` to a model` },
  "model checks no claim": {
    describe: ({ name }) => `model ${name} names no claims, so it checks none: add \`holds\` and their names`,
  },
};
