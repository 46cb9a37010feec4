/** How large a plan may be. A larger file is probably the wrong file, and is refused before it's checked. */
export const MAX_BYTES = 512 * 1024;
export const MAX_MACHINES = 1000;

/** Enough for all machines to share their values, and too few for aliases that multiply each other. */
export const MAX_ALIASES = 10 * MAX_MACHINES;
