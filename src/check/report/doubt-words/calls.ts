import type { Words } from "../../../core/contracts/remarks/words.js";

export const calls: Words = {
  "hidden race": {
    button: "Add the label",
    rule: () => "Only labels end steps: a call and its return do not. With the proposed label",
  },
};
