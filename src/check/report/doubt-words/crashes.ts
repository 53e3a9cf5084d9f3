import type { Words } from "../../../core/contracts/remarks/words.js";

export const crashes: Words = {
  "crash at done": {
    button: "Check that crash",
    rule: ({ isRepaired }) =>
      `A process at \`done\` cannot crash. ${isRepaired ? "With the last label proposed below" : "If it could"}`,
  },
  "possible only by crash": { button: "Let crashes stop" },
};
