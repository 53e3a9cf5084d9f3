import type { Words } from "../../engine/remarks/words.js";

export const crashes: Words = {
  "crash at done": {
    button: "Check that crash",
    caveat: {
      premise: "with a crash after the last statement",
      sentence: (harm) => `A crash after the last statement would ${harm}.`,
      question: (harm) => `a crash after the last statement would ${harm}`,
      rule: (isRepaired) =>
        `A process at \`done\` cannot crash. ${isRepaired ? "With the last label proposed below" : "If it could"}`,
    },
  },
  "possible only by crash": {
    button: "Let crashes stop",
    caveat: {
      premise: "without further crashes",
      sentence: (_, names) => `From some state, only a crash leads to ${names}.`,
      question: (_, names) => `only a crash leads to ${names}`,
    },
  },
  "reachable only by crash": {
    caveat: {
      premise: "without crashes",
      sentence: (_, names) => `Every path to ${names} has a crash.`,
      question: (_, names) => `only a crash leads to ${names}`,
    },
  },
};
