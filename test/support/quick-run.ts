/** True in `npm test`. A file `*.mixed.test.ts` then leaves out its long tests, which run with the slow files. */
export const isQuickRun = process.env.EVERYSTEP_QUICK_RUN === "yes";
