/**
 * The flags with which Node starts the daemons: in the images, the lab and the benchmarks. V8 accepts compiled code
 * only under the flags with which it was compiled, and these are among the few that it does not compare. Any other flag
 * here would make Node compile its own modules, and ours, at each start.
 */
export const START_FLAGS = [
  // V8's helper threads would delay the threads that answer ARP and BFD.
  '--single-threaded-gc',
  '--no-concurrent-recompilation',
  '--no-concurrent-sparkplug',
  '--max-semi-space-size=1',
]

/** The flags that save memory. A daemon sets them itself, when its code is loaded. */
export const MEMORY_FLAGS = [
  '--optimize-for-size',
  // V8 lets even a small heap grow by 8 MB between full collections. This starts them halfway.
  '--incremental-marking-soft-trigger=50',
  // Otherwise a function that was busy once, as in the start, keeps its code for ever.
  '--flush-baseline-code',
  // The optimizing compilers take several MB. The smaller one runs only for code that is really hot.
  '--invocation-count-for-maglev=20000',
  // A higher count would not hold back the larger one: functions that ran during the start keep the default count.
  '--no-turbofan',
]
