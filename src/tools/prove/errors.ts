import { ProofRefused } from "./problem.js";

function refusal(code: string, message: string, hint: string): ProofRefused {
  return new ProofRefused([{ code, severity: "error", message, notes: [], hint }]);
}

export function unprovableClaim(name: string): ProofRefused {
  const message = `\`${name}\` is not an invariant, a step invariant, a property or a \`step refines\``;
  return refusal("E1320", message, "`everystep check` checks the other claims");
}

export function unprovableLinearizable(name: string): ProofRefused {
  const message = `\`prove\` does not cover the \`linearizable\` claim \`${name}\``;
  return refusal("E1320", message, "`everystep check` checks it for fixed constants");
}

export function unprovableWithTime(name: string): ProofRefused {
  const message = `with time, \`prove\` covers only invariants and claims about steps, and not \`${name}\``;
  return refusal("E1320", message, "`everystep check` decides it for fixed durations, and for all time");
}

export function unknownRange(name: string): ProofRefused {
  const message = `the range of \`${name}\` cannot be determined`;
  return refusal(
    "E1321",
    message,
    `the range starts at 1, unless you state another least value: \`assume ${name} >= …\`. ` +
      "The real system must never run with less",
  );
}
