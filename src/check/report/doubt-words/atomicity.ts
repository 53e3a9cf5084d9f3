import type { Words } from "../../../core/contracts/remarks/words.js";

export const atomicity: Words = {
  "depends on atomicity": {
    button: "Show the race",
    reasonForModel: "A machine takes one step for each read and write.",
  },
  "local joins an access": { button: "Add the label" },
};
