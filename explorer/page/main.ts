import "../polyfills.js";
import { startWorker } from "../worker/start-worker.js";
import "../theme.css";
import "./page.css";
import "../site-header/site-header.css";
import "./layout.css";
import "./small-screens.css";
import "./widgets/dialog.css";
import "./run.css";
import "./next-steps/next-steps.css";
import "./state/state.css";
import "./calm.css";

/* The checker takes longest to start, so it starts before the page. */

const worker = startWorker();
void import("./start-page.jsx").then(({ startPage }) => startPage(worker));
