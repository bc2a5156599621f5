/** A file cannot be read or holds no valid objects. The message names file, line and column. */
export class UnreadableFile extends Error {}
