export { type CompileTlaOptions, compileTla, type TlaCompilation } from "./compile.js";
