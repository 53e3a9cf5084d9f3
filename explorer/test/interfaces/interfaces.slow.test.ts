import { compareInterfaces } from "./compare.js";
import { ROWS } from "./rows.js";

compareInterfaces(ROWS);
