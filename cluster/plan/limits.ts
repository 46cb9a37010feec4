/** How large a plan may be. A larger file is probably the wrong file, and is refused before it's checked. */
export const MAX_BYTES = 512 * 1024;
export const MAX_MACHINES = 1000;
