/**
 * Monotonic milliseconds with the same origin in all threads. Unlike `performance.now`, it runs no JavaScript of
 * Node's, which is slow after a sleep.
 */
export const uptimeMs = (): number => process.uptime() * 1000
