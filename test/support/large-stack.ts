import { setFlagsFromString } from "node:v8";

// The stack, in KiB, has room for the largest recursive definitions of random specs. Other tests keep that of a user.
setFlagsFromString("--stack-size=3000");
