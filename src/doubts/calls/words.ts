import type { Words } from "../../engine/remarks/words.js";

export const calls: Words = {
  "label at a call": {
    button: "Add the label",
    caveat: {
      premise: "with one more label at a call",
      sentence: (harm) => `One more label at a call would ${harm}.`,
      question: (harm) => `one more label at a call would ${harm}`,
      rule: () => "Only labels end steps: a call and its return do not. With the proposed label",
    },
  },
};
