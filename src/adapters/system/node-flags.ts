/** The flags with which Node runs the daemons: in the images, the lab and the benchmarks. */
export const NODE_FLAGS = [
  // V8's helper threads would delay the threads that answer ARP and BFD.
  '--single-threaded',
  '--max-semi-space-size=1',
  '--optimize-for-size',
  // Otherwise V8 collects no young objects while it marks the old ones, and a burst of work doubles the heap.
  '--no-separate-gc-phases',
  // V8 lets even a small heap grow by 8 MB between full collections. This starts them halfway.
  '--incremental-marking-soft-trigger=50',
  // The snapshot comes with compiled code for all of Node's modules, which V8 refuses under other flags but which stays
  // in memory.
  '--no-node-snapshot',
  // The optimizing compilers take several MB, so they run only for code that is really hot.
  '--invocation-count-for-maglev=20000',
  '--invocation-count-for-turbofan=200000',
]

/**
 * Node refuses flags that its V8 does not have. The npm package also runs on other versions than that of the images.
 */
const MAJOR = Number.parseInt(process.versions.node, 10)
export const KNOWN_NODE_FLAGS = NODE_FLAGS.filter(
  flag => !(MAJOR === 20 && flag.includes('turbofan')) && !(MAJOR > 24 && flag.includes('gc-phases')),
)
