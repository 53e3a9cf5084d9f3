/** The view hides `tries`, which a guard reads. */
export const retry = (last: string, rest = "") => `VARIABLES a, tries, bad
Init == a = 0 /\\ tries = 0 /\\ bad = FALSE
Next == \\/ a' = (a + 1) % 3 /\\ UNCHANGED <<tries, bad>>
        \\/ tries < ${last} /\\ tries' = tries + 1 /\\ UNCHANGED <<a, bad>>
        \\/ tries = 2 /\\ bad' = TRUE /\\ UNCHANGED <<a, tries>>
View == <<a, bad>>
Safe == ~bad
Small == a < 3
${rest}`;

export const SAFE = "VIEW View INVARIANT Safe";
export const SMALL = "VIEW View INVARIANT Small";
export const accepting = (claim: string) => `\n\\* @everystep holds ${claim} within View\n`;
export const ENDLESS = "tries + 1";
