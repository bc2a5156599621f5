/** Counters of one address, side by side at `slot * COUNTERS`. */
export const RECEIVED = 0
export const SENT = 1
export const GRATUITOUS = 2
export const COUNTERS = 3
